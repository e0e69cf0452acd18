# Permissions on topics. A service writes and reads its own dead letters.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: user-service
  labels: {strimzi.io/cluster: winemall}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: group, name: user-service., patternType: prefix}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.settings, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: user.events, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: user.links, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: order.events.vip.dlt, patternType: literal}
        operations: [Describe, Read, Write]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: product-service
  labels: {strimzi.io/cluster: winemall}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: group, name: product-service., patternType: prefix}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.settings, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.replies, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: product.commands, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: product.events, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: product.replenishments, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: orchestrator.replies, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: order.events.shipments.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: product.commands.stock.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: product.replenishments.factory.dlt, patternType: literal}
        operations: [Describe, Read, Write]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: order-service
  labels: {strimzi.io/cluster: winemall}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: group, name: order-service., patternType: prefix}
        operations: [Describe, Read]
      # Reads whether the databases that orders rely on went back in time (ADR 68).
      - resource: {type: group, name: product-service.database, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: coupon-service.database, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: order-orchestrator.database, patternType: literal}
        operations: [Describe]
      - resource: {type: topic, name: order.settings, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: order.events, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: order.entries, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: order.queues, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: order.outcomes, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.replies, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: product.commands, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: coupon.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: user.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.outcomes.orders.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: order.replies.allotments.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: order.entries.entry-history.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: coupon.events.live.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: product.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: product.events.pack-sizes.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: user.events.leaving.dlt, patternType: literal}
        operations: [Describe, Read, Write]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: coupon-service
  labels: {strimzi.io/cluster: winemall}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: group, name: coupon-service., patternType: prefix}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.settings, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: coupon.commands, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: coupon.events, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: orchestrator.replies, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: user.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: coupon.commands.redemption.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: user.events.queues.dlt, patternType: literal}
        operations: [Describe, Read, Write]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: order-orchestrator
  labels: {strimzi.io/cluster: winemall}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: group, name: order-orchestrator., patternType: prefix}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.settings, patternType: literal}
        operations: [Describe, Read]
      # Reads the consumer lag of the saga's participants.
      - resource: {type: group, name: product-service.stock, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: coupon-service.redemption, patternType: literal}
        operations: [Describe]
      - resource: {type: topic, name: order.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.outcomes, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: product.commands, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: coupon.commands, patternType: literal}
        operations: [Describe, Write]
      - resource: {type: topic, name: orchestrator.replies, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: order.events.saga-events.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: orchestrator.replies.saga-replies.dlt, patternType: literal}
        operations: [Describe, Read, Write]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: notification-service
  labels: {strimzi.io/cluster: winemall}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: group, name: notification-service., patternType: prefix}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.settings, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.outcomes, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.queues, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: product.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: coupon.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: user.events, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: order.outcomes.mail.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: order.events.orders.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: order.queues.queues.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: product.events.restock.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: product.events.staff.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: user.events.customer.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: user.links, patternType: literal}
        operations: [Describe, Read]
      - resource: {type: topic, name: user.links.links.dlt, patternType: literal}
        operations: [Describe, Read, Write]
      - resource: {type: topic, name: coupon.events.coupons.dlt, patternType: literal}
        operations: [Describe, Read, Write]
---
# May read consumer offsets, but no messages.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: keda
  labels: {strimzi.io/cluster: winemall}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: order.events, patternType: literal}
        operations: [Describe]
      - resource: {type: topic, name: product.commands, patternType: literal}
        operations: [Describe]
      - resource: {type: topic, name: order.outcomes, patternType: literal}
        operations: [Describe]
      - resource: {type: topic, name: coupon.commands, patternType: literal}
        operations: [Describe]
      - resource: {type: topic, name: orchestrator.replies, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: user-service.vip, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: product-service.stock, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: order-service.orders, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: coupon-service.redemption, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: order-orchestrator.saga-events, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: order-orchestrator.saga-replies, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: notification-service.mail, patternType: literal}
        operations: [Describe]
      - resource: {type: group, name: notification-service.orders, patternType: literal}
        operations: [Describe]
