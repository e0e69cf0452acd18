# Clients may connect to the gateway.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: door
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: gateway, app.kubernetes.io/component: service}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector: {}
      ports:
        - {port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: postgres
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: postgres}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values: [service, migration]
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - user-service
                  - product-service
                  - order-service
                  - coupon-service
                  - order-orchestrator
                  - notification-service
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-postgres
spec:
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: [service, migration]
      - key: app.kubernetes.io/name
        operator: In
        values:
          - user-service
          - product-service
          - order-service
          - coupon-service
          - order-orchestrator
          - notification-service
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: postgres}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: kafka}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/component: service}
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - user-service
                  - product-service
                  - order-service
                  - coupon-service
                  - order-orchestrator
                  - notification-service
        # The broker connects to itself.
        - podSelector:
            matchLabels: {app.kubernetes.io/name: kafka}
      ports:
        - {port: 9092}
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: kafka}
      ports:
        - {port: 9092}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-kafka
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: service}
    matchExpressions:
      - key: app.kubernetes.io/name
        operator: In
        values:
          - user-service
          - product-service
          - order-service
          - coupon-service
          - order-orchestrator
          - notification-service
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: kafka}
      ports:
        - {port: 9092}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: simulators
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: simulators}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: notification-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8025}
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: product-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8090}
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: order-service, app.kubernetes.io/component: service}
      ports:
        - {port: 8091}
  egress:
    # The factory reports its deliveries.
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: gateway, app.kubernetes.io/component: service}
      ports:
        - {port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-simulators
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: gateway, app.kubernetes.io/component: service}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: simulators}
      ports:
        - {port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-mailbox
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: notification-service, app.kubernetes.io/component: service}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: simulators}
      ports:
        - {port: 8025}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-factory
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: product-service, app.kubernetes.io/component: service}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: simulators}
      ports:
        - {port: 8090}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-payment-provider
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: order-service, app.kubernetes.io/component: service}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: simulators}
      ports:
        - {port: 8091}
