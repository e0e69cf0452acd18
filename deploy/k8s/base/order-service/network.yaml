# Allowed connections to and from order-service.
# The overlays allow those to its database, Kafka and Valkey.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-service
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order-service
      app.kubernetes.io/component: service
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: gateway, app.kubernetes.io/component: service}
        - podSelector:
            matchLabels: {app.kubernetes.io/name: order-orchestrator, app.kubernetes.io/component: service}
        - podSelector:
            matchLabels: {app.kubernetes.io/name: notification-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8083}
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: user-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8081}
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: product-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8082}
