package com.winemall.orchestrator.audit;

/// The kinds of audit, as in the database's type `audit_kind`.
enum AuditKind {
    /// An incremental audit that tolerates minutes of lag in emails and read models.
    SCHEDULED,
    CHANGES,
    EVERYTHING
}
