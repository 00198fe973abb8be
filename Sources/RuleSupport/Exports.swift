// Every rule is written in its terms.
@_exported public import Engine
