# Connections to and from what the operators run. Strimzi creates the policies for connections to
# Kafka, from the listener in kafka.yaml.
#
# Not every network plugin applies `ipBlock` to nodes, and the API server often runs on one. So its
# ports are allowed to any address.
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
            matchLabels: {strimzi.io/name: winemall-kafka, strimzi.io/broker-role: "true"}
      ports:
        - {port: 9093}
---
# Kafka brokers, controllers and operators: to each other and to the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka
spec:
  podSelector:
    matchLabels: {strimzi.io/cluster: winemall}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {strimzi.io/cluster: winemall}
    - ports:
        - {port: 443}
        - {port: 6443}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: users
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: users}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: user-service}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: user-service-to-users
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: user-service}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: users}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: products
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: products}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: product-service}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: product-service-to-products
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: product-service}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: products}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: orders}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: order-service}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-service-to-orders
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: order-service}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: orders}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coupons
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: coupons}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: coupon-service}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coupon-service-to-coupons
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: coupon-service}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: coupons}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orchestrator
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: orchestrator}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: order-orchestrator}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-orchestrator-to-orchestrator
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: order-orchestrator}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: orchestrator}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notifications
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: notifications}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: notification-service}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notification-service-to-notifications
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: notification-service}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: notifications}
      ports:
        - {port: 5432}
---
# PostgreSQL instances: replication and status checks between them and by their operator; the API
# server for the leader election; the object store for backups.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: users-among-themselves
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: users}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {cnpg.io/cluster: users}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: cnpg-system}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 9187}
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: users}
      ports:
        - {port: 5432}
        - {port: 8000}
    - ports:
        - {port: 443}
        - {port: 6443}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: products-among-themselves
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: products}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {cnpg.io/cluster: products}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: cnpg-system}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 9187}
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: products}
      ports:
        - {port: 5432}
        - {port: 8000}
    - ports:
        - {port: 443}
        - {port: 6443}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-among-themselves
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: orders}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {cnpg.io/cluster: orders}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: cnpg-system}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 9187}
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: orders}
      ports:
        - {port: 5432}
        - {port: 8000}
    - ports:
        - {port: 443}
        - {port: 6443}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coupons-among-themselves
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: coupons}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {cnpg.io/cluster: coupons}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: cnpg-system}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 9187}
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: coupons}
      ports:
        - {port: 5432}
        - {port: 8000}
    - ports:
        - {port: 443}
        - {port: 6443}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orchestrator-among-themselves
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: orchestrator}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {cnpg.io/cluster: orchestrator}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: cnpg-system}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 9187}
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: orchestrator}
      ports:
        - {port: 5432}
        - {port: 8000}
    - ports:
        - {port: 443}
        - {port: 6443}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notifications-among-themselves
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: notifications}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {cnpg.io/cluster: notifications}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: cnpg-system}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 9187}
  egress:
    - to:
        - podSelector:
            matchLabels: {cnpg.io/cluster: notifications}
      ports:
        - {port: 5432}
        - {port: 8000}
    - ports:
        - {port: 443}
        - {port: 6443}
---
# The payment provider, the factory and Amazon are outside: any public address, none in the cluster.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-outside
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: service}
    matchExpressions:
      - key: app.kubernetes.io/name
        operator: In
        values: [order-service, product-service, notification-service]
  policyTypes: [Egress]
  egress:
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 169.254.0.0/16]
      ports:
        - {port: 443}
---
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
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: gateway-system}
      ports:
        - {port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: watching
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: service}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 8081}
        - {port: 8082}
        - {port: 8083}
        - {port: 8084}
        - {port: 8085}
        - {port: 8086}
        - {port: 8088}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-collector
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: service}
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 4318}
