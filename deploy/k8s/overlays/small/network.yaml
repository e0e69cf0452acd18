# Clients may connect to the gateway, and the services to what they need.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: all-in-one}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector: {}
        - podSelector:
            matchLabels: {app.kubernetes.io/name: simulators}
      ports:
        - {port: 8080}
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: postgres}
      ports:
        - {port: 5432}
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: kafka}
      ports:
        - {port: 9092}
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey}
      ports:
        - {port: 6379}
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: simulators}
      ports:
        - {port: 8025}
        - {port: 8090}
        - {port: 8091}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-shop
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [postgres, kafka, valkey, simulators]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: all-in-one}
---
# The broker connects to itself.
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
# The factory reports its deliveries.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: simulators
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: simulators}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: all-in-one}
      ports:
        - {port: 8080}
