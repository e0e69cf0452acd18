# Allowed connections to and from order-orchestrator.
# The overlays allow those to its database, Kafka and Valkey.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-orchestrator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order-orchestrator
      app.kubernetes.io/component: service
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: gateway, app.kubernetes.io/component: service}
        - podSelector:
            matchLabels: {app.kubernetes.io/name: notification-service, app.kubernetes.io/component: service}
        # It collects dead letters from all services, including its own.
        - podSelector:
            matchLabels: {app.kubernetes.io/name: order-orchestrator, app.kubernetes.io/component: service}
      ports:
        - {port: 8085}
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
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: order-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8083}
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: coupon-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8084}
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: order-orchestrator, app.kubernetes.io/component: service}
      ports:
        - {port: 8085}
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: notification-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8086}
