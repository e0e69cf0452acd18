package com.winemall.audit;

/// The repairs that an [AuditRule] can name. Each is carried out by a [Repair] bean.
public enum RepairKind {
    /// Keeps or ends an order in all services.
    SETTLE_ORDER,

    /// Publishes the outcome of a saga again.
    PUBLISH_OUTCOME,

    /// Gives a read model what a lost event should have brought it.
    RESYNC,

    /// Gives Redis the counts that PostgreSQL has of a release or a campaign.
    REBUILD_POOL,

    /// Asks product-service for the units of a sale again.
    REPEAT_ALLOTMENT
}
