package com.winemall.audit;

/// What the subject of a [Violation] is the id of.
public enum SubjectKind {
    ORDER,
    WINE,
    SALE,
    CAMPAIGN,
    MEMBER,
    MAIL,
    ANNOUNCEMENT,
    REPLENISHMENT,

    /// The rule is about a whole service, so it has no single violations.
    SERVICE
}
