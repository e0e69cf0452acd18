package com.winemall.audit;

/// The kind of entity that a [Violation]'s subject ID refers to.
public enum SubjectKind {
    ORDER,
    WINE,
    SALE,
    CAMPAIGN,
    USER,
    EMAIL,
    ANNOUNCEMENT,
    REPLENISHMENT,

    /// The rule is about a whole service, so it has no single violations.
    SERVICE
}
