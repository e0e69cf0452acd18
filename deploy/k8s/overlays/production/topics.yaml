# The topics of libs/contracts, then the dead-letter topics with a long retention, then the retry
# topics of requests to the factory. The number of partitions limits the number of consuming
# instances: 24 for topics of orders, 12 for others. It can be increased, never decreased.
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.events
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 24
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.entries
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 12
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.queues
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 12
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.settings
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 1
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.outcomes
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 24
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.replies
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 12
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: product.commands
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 24
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: product.events
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 12
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: product.replenishments
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 12
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: coupon.commands
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 24
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: coupon.events
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 12
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: orchestrator.replies
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 24
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: user.events
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 12
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: user.links
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 12
  replicas: 3
  config: {min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.events.vip.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.events.shipments.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: product.commands.stock.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: product.replenishments.factory.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.outcomes.orders.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.replies.allotments.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.entries.entry-history.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: coupon.events.live.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: coupon.commands.redemption.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: user.events.queues.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.events.saga-events.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: orchestrator.replies.saga-replies.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.outcomes.mail.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.events.orders.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: product.events.pack-sizes.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: product.events.restock.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: product.events.staff.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: user.events.customer.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: user.links.links.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: user.events.leaving.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: order.queues.queues.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: coupon.events.coupons.dlt
  labels: {strimzi.io/cluster: winemall}
spec:
  partitions: 3
  replicas: 3
  config: {min.insync.replicas: 2, retention.ms: 2592000000}
