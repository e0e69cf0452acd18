package com.winemall.orchestrator.audit;

/// The kinds of audit, as in the database's type `audit_kind`.
enum AuditKind {
    /// Checks what has changed, and gives mails and read models minutes to catch up.
    SCHEDULED,
    CHANGES,
    EVERYTHING
}
