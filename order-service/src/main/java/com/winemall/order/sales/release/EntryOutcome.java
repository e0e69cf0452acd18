package com.winemall.order.sales.release;

/// The outcome of an entry to a release, as operators see it in the history of entries.
public enum EntryOutcome {
    ADMITTED,
    WAITLISTED,
    SOLD_OUT,
    ALREADY_ENTERED,
    INELIGIBLE,
    SALE_NOT_OPEN,
    SALE_CLOSED
}
