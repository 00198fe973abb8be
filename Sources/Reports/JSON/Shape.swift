import Text

/// The keys of an object in the JSON report. Both the report and its schema are written from them.
struct Shape<Thing>: Sendable {
  /// The name among the definitions of the schema; nil for an object that occurs in one place.
  var name: String?
  var about: String?
  let keys: [Key<Thing>]

  init(_ name: String? = nil, _ about: String? = nil, _ keys: [Key<Thing>]) {
    self.name = name
    self.about = about
    self.keys = keys
  }

  func write(_ thing: Thing, _ key: String? = nil, to json: inout JSONWriter) {
    json.object(key) { json in for index in keys.indices { keys[index].write(thing, &json) } }
  }

  /// The schema of the object, in place or as a reference to its definition.
  func describe(_ about: String?, isOptional: Bool = false, in schema: inout SchemaWriter) {
    guard let name, !isOptional else {
      return describeInPlace(about ?? self.about, isOptional, in: &schema)
    }
    schema.reference(name) { describeInPlace(self.about, false, in: &$0) }
    if let about { schema.json.string("description", about) }
  }

  private func describeInPlace(
    _ about: String?, _ isOptional: Bool, in schema: inout SchemaWriter
  ) {
    schema.type("object", isOptional)
    if let about { schema.json.string("description", about) }
    schema.json.array("required", keys.filter(\.isAlwaysThere).map(\.name))
    schema.object("properties") { schema in
      for key in keys { schema.object(key.name) { key.describe(&$0) } }
    }
  }
}

/// One key: its value, and what the schema says of it.
struct Key<Thing>: Sendable {
  let name: String
  var isAlwaysThere = true
  let describe: @Sendable (inout SchemaWriter) -> Void
  let write: @Sendable (Thing, inout JSONWriter) -> Void

  private init(
    _ name: String, _ about: String?, _ describe: @escaping @Sendable (inout SchemaWriter) -> Void,
    _ write: @escaping @Sendable (Thing, inout JSONWriter) -> Void
  ) {
    self.name = name
    self.describe = { schema in
      describe(&schema)
      if let about { schema.json.string("description", about) }
    }
    self.write = write
  }

  static func constant(_ name: String, _ value: String) -> Key {
    Key(name, nil, { $0.json.string("const", value) }, { $1.string(name, value) })
  }

  static func text(
    _ name: String, _ about: String? = nil, pattern: String? = nil,
    _ value: @escaping @Sendable (Thing) -> String
  ) -> Key {
    Key(
      name, about,
      { schema in
        schema.type("string")
        if let pattern { schema.json.string("pattern", pattern) }
      }, { $1.string(name, value($0)) })
  }

  static func optionalText(
    _ name: String, _ about: String? = nil, _ value: @escaping @Sendable (Thing) -> String?
  ) -> Key {
    Key(name, about, { $0.type("string", true) }, { $1.string(name, value($0)) })
  }

  /// A key that is left out where there is no value; the value itself can be null.
  static func sometimes(
    _ name: String, _ about: String, _ value: @escaping @Sendable (Thing) -> String??
  ) -> Key {
    var key = Key(
      name, about, { $0.type("string", true) },
      { thing, json in if let value = value(thing) { json.string(name, value) } })
    key.isAlwaysThere = false
    return key
  }

  static func texts(
    _ name: String, _ about: String? = nil, _ values: @escaping @Sendable (Thing) -> [String]
  ) -> Key {
    Key(
      name, about,
      { schema in
        schema.type("array")
        schema.object("items") { $0.type("string") }
      }, { $1.array(name, values($0)) })
  }

  static func textsIfAny(
    _ name: String, _ about: String, _ values: @escaping @Sendable (Thing) -> [String]
  ) -> Key {
    var key = Key(
      name, nil, texts(name, about, values).describe,
      { thing, json in if !values(thing).isEmpty { json.array(name, values(thing)) } })
    key.isAlwaysThere = false
    return key
  }

  static func flag(
    _ name: String, _ about: String? = nil, _ value: @escaping @Sendable (Thing) -> Bool
  ) -> Key {
    Key(name, about, { $0.type("boolean") }, { $1.bool(name, value($0)) })
  }

  static func flagIfSet(
    _ name: String, _ about: String, _ value: @escaping @Sendable (Thing) -> Bool
  ) -> Key {
    var key = Key(name, about, { $0.type("boolean") }, { if value($0) { $1.bool(name, true) } })
    key.isAlwaysThere = false
    return key
  }

  static func optionalFlag(
    _ name: String, _ about: String? = nil, _ value: @escaping @Sendable (Thing) -> Bool?
  ) -> Key {
    Key(
      name, about, { $0.type("boolean", true) },
      { thing, json in
        if let flag = value(thing) {
          json.bool(name, flag)
        } else {
          json.string(name, String?.none)
        }
      })
  }

  static func number(
    _ name: String, _ about: String? = nil, from least: Int? = 0, to most: Int? = nil,
    _ value: @escaping @Sendable (Thing) -> Int
  ) -> Key {
    Key(name, about, { $0.number(least, most) }, { $1.number(name, value($0)) })
  }

  static func optionalNumber(
    _ name: String, _ about: String? = nil, from least: Int? = 0, to most: Int? = nil,
    _ value: @escaping @Sendable (Thing) -> Int?
  ) -> Key {
    Key(name, about, { $0.number(least, most, true) }, { $1.number(name, value($0)) })
  }

  /// One of a list of words.
  static func choice<Word: RawRepresentable<String> & CaseIterable & Sendable>(
    _ name: String, _ about: String? = nil, _ value: @escaping @Sendable (Thing) -> Word
  ) -> Key {
    Key(
      name, about, { $0.json.array("enum", Word.allCases.map(\.rawValue)) },
      { $1.string(name, value($0).rawValue) })
  }

  static func object<Value>(
    _ name: String, _ about: String? = nil, _ shape: Shape<Value>,
    _ value: @escaping @Sendable (Thing) -> Value
  ) -> Key {
    Key(
      name, nil, { shape.describe(about, in: &$0) }, { shape.write(value($0), name, to: &$1) })
  }

  static func optionalObject<Value>(
    _ name: String, _ about: String? = nil, _ shape: Shape<Value>,
    _ value: @escaping @Sendable (Thing) -> Value?
  ) -> Key {
    Key(
      name, nil, { shape.describe(about, isOptional: true, in: &$0) },
      { thing, json in
        if let value = value(thing) {
          shape.write(value, name, to: &json)
        } else {
          json.string(name, nil)
        }
      })
  }

  static func objects<Value>(
    _ name: String, _ about: String? = nil, _ shape: Shape<Value>,
    _ values: @escaping @Sendable (Thing) -> [Value]
  ) -> Key {
    Key(
      name, about,
      { schema in
        schema.type("array")
        schema.object("items") { shape.describe(nil, in: &$0) }
      },
      { thing, json in
        json.array(name) { json in for value in values(thing) { shape.write(value, to: &json) } }
      })
  }
}
