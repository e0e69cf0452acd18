package com.winemall.order.sales.entry;

/// The answer to an entry to a release, as operators see it in the history of entries.
public enum EntryOutcome {
    ADMITTED,
    WAITING,
    SOLD_OUT,
    ALREADY_ENTERED,
    INELIGIBLE,
    EVENT_NOT_OPEN,
    EVENT_CLOSED
}
