# Scales consumers by the lag of their consumer groups, up to the number of partitions.
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: kafka
spec:
  secretTargetRef:
    - {parameter: ca, name: winemall-cluster-ca-cert, key: ca.crt}
    - {parameter: cert, name: kafka-keda, key: user.crt}
    - {parameter: key, name: kafka-keda, key: user.key}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: gateway
spec:
  scaleTargetRef: {name: gateway}
  minReplicaCount: 2
  maxReplicaCount: 12
  # Without metrics the number of instances stays the same.
  fallback: {failureThreshold: 3, replicas: 4, behavior: currentReplicasIfHigher}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # Slowly, because each removed instance causes a rebalance.
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - {type: Pods, value: 1, periodSeconds: 60}
  triggers:
    - type: prometheus
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: sum(rate(http_server_requests_seconds_count{service="gateway"}[1m]))
        threshold: "400"
        # A missing value is an error, so that the fallback applies.
        ignoreNullValues: "false"
    # A crowd that waits for a release sends no requests. Each gateway keeps room for the pages of one that dies.
    - type: prometheus
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: sum(winemall_live_connections)
        threshold: "7500"
        ignoreNullValues: "false"
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: user-service
spec:
  scaleTargetRef: {name: user-service}
  minReplicaCount: 2
  maxReplicaCount: 6
  # Without metrics the number of instances stays the same.
  fallback: {failureThreshold: 3, replicas: 2, behavior: currentReplicasIfHigher}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # Slowly, because each removed instance causes a rebalance.
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - {type: Pods, value: 1, periodSeconds: 60}
  triggers:
    - type: kafka
      authenticationRef: {name: kafka}
      metadata:
        bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
        tls: enable
        topic: order.events
        consumerGroup: user-service.vip
        lagThreshold: "500"
        offsetResetPolicy: earliest
    # Hashing passwords uses the processor and causes no lag.
    - type: cpu
      metricType: Utilization
      metadata: {value: "70"}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: product-service
spec:
  scaleTargetRef: {name: product-service}
  minReplicaCount: 2
  maxReplicaCount: 12
  # Without metrics the number of instances stays the same.
  fallback: {failureThreshold: 3, replicas: 4, behavior: currentReplicasIfHigher}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # Slowly, because each removed instance causes a rebalance.
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - {type: Pods, value: 1, periodSeconds: 60}
  triggers:
    - type: kafka
      authenticationRef: {name: kafka}
      metadata:
        bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
        tls: enable
        topic: product.commands
        consumerGroup: product-service.stock
        lagThreshold: "500"
        offsetResetPolicy: earliest
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: order-service
spec:
  scaleTargetRef: {name: order-service}
  minReplicaCount: 2
  maxReplicaCount: 12
  # Without metrics the number of instances stays the same.
  fallback: {failureThreshold: 3, replicas: 4, behavior: currentReplicasIfHigher}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # Slowly, because each removed instance causes a rebalance.
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - {type: Pods, value: 1, periodSeconds: 60}
  triggers:
    - type: kafka
      authenticationRef: {name: kafka}
      metadata:
        bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
        tls: enable
        topic: order.outcomes
        consumerGroup: order-service.orders
        lagThreshold: "500"
        offsetResetPolicy: earliest
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: coupon-service
spec:
  scaleTargetRef: {name: coupon-service}
  minReplicaCount: 2
  maxReplicaCount: 6
  # Without metrics the number of instances stays the same.
  fallback: {failureThreshold: 3, replicas: 2, behavior: currentReplicasIfHigher}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # Slowly, because each removed instance causes a rebalance.
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - {type: Pods, value: 1, periodSeconds: 60}
  triggers:
    - type: kafka
      authenticationRef: {name: kafka}
      metadata:
        bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
        tls: enable
        topic: coupon.commands
        consumerGroup: coupon-service.redemption
        lagThreshold: "500"
        offsetResetPolicy: earliest
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: order-orchestrator
spec:
  scaleTargetRef: {name: order-orchestrator}
  minReplicaCount: 2
  maxReplicaCount: 12
  # Without metrics the number of instances stays the same.
  fallback: {failureThreshold: 3, replicas: 4, behavior: currentReplicasIfHigher}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # Slowly, because each removed instance causes a rebalance.
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - {type: Pods, value: 1, periodSeconds: 60}
  triggers:
    - type: kafka
      authenticationRef: {name: kafka}
      metadata:
        bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
        tls: enable
        topic: order.events
        consumerGroup: order-orchestrator.saga-events
        lagThreshold: "500"
        offsetResetPolicy: earliest
    - type: kafka
      authenticationRef: {name: kafka}
      metadata:
        bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
        tls: enable
        topic: orchestrator.replies
        consumerGroup: order-orchestrator.saga-replies
        lagThreshold: "500"
        offsetResetPolicy: earliest
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: notification-service
spec:
  scaleTargetRef: {name: notification-service}
  minReplicaCount: 2
  maxReplicaCount: 10
  # Without metrics the number of instances stays the same.
  fallback: {failureThreshold: 3, replicas: 2, behavior: currentReplicasIfHigher}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # Slowly, because each removed instance causes a rebalance.
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - {type: Pods, value: 1, periodSeconds: 60}
  triggers:
    - type: kafka
      authenticationRef: {name: kafka}
      metadata:
        bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
        tls: enable
        topic: order.outcomes
        consumerGroup: notification-service.mail
        lagThreshold: "500"
        offsetResetPolicy: earliest
    - type: kafka
      authenticationRef: {name: kafka}
      metadata:
        bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
        tls: enable
        topic: order.events
        consumerGroup: notification-service.orders
        lagThreshold: "500"
        offsetResetPolicy: earliest
