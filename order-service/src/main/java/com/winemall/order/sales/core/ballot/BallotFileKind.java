package com.winemall.order.sales.core.ballot;

/// The files that a ballot publishes (docs/reference/admission-log.md).
public enum BallotFileKind {
    LIST,
    RESULT,
    OUTCOMES
}
