import Inventory
import Kubernetes
import YAML

extension Network {
  static let validWebhooks = Rule(
    "network/valid-webhooks",
    title: "Webhook configurations are valid",
    problem: "Invalid webhook configuration",
    severity: .high, urgency: .rejected,
    why: """
      The API server rejects the whole configuration if it is invalid, so requests are admitted \
      without the webhook's checks. In v1, sideEffects must be None or NoneOnDryRun, and \
      timeoutSeconds must be between 1 and 30.
      """,
    fix: Fix(
      byMessage: """
        Correct the field as described in the message. Set sideEffects: NoneOnDryRun only if the \
        webhook skips its side effects in a dry run.
        """),
    aliases: ["admission-controller-webhook-timeout"],
    examples: """
      # passes
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        sideEffects: None
        admissionReviewVersions: [v1]
        clientConfig: {service: {name: guard, namespace: shop}}
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        sideEffects: ↓Some
      """,
    further: """
      # not applicable: v1beta1 is not as strict
      apiVersion: admissionregistration.k8s.io/v1beta1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
      - {name: guard.example.com, timeoutSeconds: 60}
      # not assessed: input/required-fields reports missing fields
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        timeoutSeconds: ↓60
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard
      """,
    judging: reviewedConfigurations
  ) { reviewed, _ in reviewed.verdict }

  private static func reviewedConfigurations(_ cluster: Cluster) -> [ReviewedObject] {
    cluster.reviewed(["ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"]

    ).filter { $0.object.apiVersion == "admissionregistration.k8s.io/v1" }
  }
}
