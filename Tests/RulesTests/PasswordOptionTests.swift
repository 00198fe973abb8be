import Testing
import Text

/// A default password is recognized wherever its option is written.
@Suite struct PasswordOptionTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-default-passwords
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, readinessProbe: {exec: {command: [check, --⟨no¦db⟩-password, postgres]}}}

    pods/no-default-passwords
    -- Deployment --
    spec.template.spec.containers: [{name: a, args: ["change --⟨old¦new⟩-password=admin"]}]

    pods/no-default-passwords
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop}
    spec: {values: {args: ["⟨curl --fail -u admin:admin http://a¦serve --password=admin⟩"]}}

    pods/no-default-passwords
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, lifecycle: {preStop: {exec: {command: [leave, --password=⟨Zu7kkq9Lm2¦admin⟩]}}}}

    pods/no-default-passwords
    -- Deployment --
    spec.template.spec.containers: [{name: a, args: [--password=⟨Zu7kkq9Lm2¦changeme⟩]}]

    pods/no-literal-credentials
    -- Deployment --
    spec.template.spec.containers: [{name: a, args: [--password=⟨changeme¦Zu7kkq9Lm2⟩]}]

    pods/no-default-passwords
    -- Deployment --
    spec.template.spec.containers: [{name: a, args: ["serve --db-password=⟨$WORD¦changeme⟩"]}]

    pods/no-default-passwords
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop}
    spec: {values: {extraArgs: [--password=⟨Zu7kkq9Lm2¦changeme⟩]}}
    """
}
