package com.winemall.audit;

/// The repairs that an [AuditRule] can name. Each is carried out by a `Repair` bean.
public enum RepairKind {
    /// Keeps or ends an order in all services.
    SETTLE_ORDER,

    /// Publishes the outcome of a saga again.
    PUBLISH_OUTCOME,

    /// Resynchronises a read model that missed an event.
    RESYNC,

    /// Rebuilds the Redis counts of a release or campaign from PostgreSQL.
    REBUILD_POOL,

    /// Requests the units of a sale from product-service again.
    RETRY_ALLOTMENT
}
