# The running release. A tag has at most 32 lower-case letters, digits, dots and dashes, because it is
# also part of a Job's name. A `newName` must end with the name it replaces.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
images:
  - {name: ghcr.io/winemall/all-in-one, newTag: "1.0.0"}
  - {name: ghcr.io/winemall/simulators, newTag: "1.0.0"}
  - {name: ghcr.io/winemall/gateway, newTag: "1.0.0"}
  - {name: ghcr.io/winemall/user-service, newTag: "1.0.0"}
  - {name: ghcr.io/winemall/product-service, newTag: "1.0.0"}
  - {name: ghcr.io/winemall/order-service, newTag: "1.0.0"}
  - {name: ghcr.io/winemall/coupon-service, newTag: "1.0.0"}
  - {name: ghcr.io/winemall/order-orchestrator, newTag: "1.0.0"}
  - {name: ghcr.io/winemall/notification-service, newTag: "1.0.0"}
