import Flags
import Inventory
import Kubernetes
import Text
import Validation
import YAML

extension Objects {
  static let fixForRefusals = Fix(
    byMessage:
      "The API server rejects this. Correct the field, and check the object with kubectl apply --dry-run=server."
  )
}
