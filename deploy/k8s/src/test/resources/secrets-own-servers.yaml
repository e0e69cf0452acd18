# The Secrets that are created by hand for examples/values-own-servers.yaml.
--- {apiVersion: v1, kind: Secret, metadata: {name: servers-ca}, stringData: {ca.crt: any}}
--- {apiVersion: v1, kind: Secret, metadata: {name: redis}, stringData: {password: any}}
--- {apiVersion: v1, kind: Secret, metadata: {name: kafka-user-service}, stringData: {password: any, user.crt: any, user.key: any}}
--- {apiVersion: v1, kind: Secret, metadata: {name: kafka-product-service}, stringData: {password: any, user.crt: any, user.key: any}}
--- {apiVersion: v1, kind: Secret, metadata: {name: kafka-order-service}, stringData: {password: any, user.crt: any, user.key: any}}
--- {apiVersion: v1, kind: Secret, metadata: {name: kafka-coupon-service}, stringData: {password: any, user.crt: any, user.key: any}}
--- {apiVersion: v1, kind: Secret, metadata: {name: kafka-order-orchestrator}, stringData: {password: any, user.crt: any, user.key: any}}
--- {apiVersion: v1, kind: Secret, metadata: {name: kafka-notification-service}, stringData: {password: any, user.crt: any, user.key: any}}
