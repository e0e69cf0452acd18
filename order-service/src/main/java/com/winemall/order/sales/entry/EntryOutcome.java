package com.winemall.order.sales.entry;

/// What an entry to a release was answered with, as far as operators are told.
public enum EntryOutcome {
    ADMITTED,
    WAITING,
    SOLD_OUT,
    ALREADY_ENTERED,
    INELIGIBLE,
    EVENT_NOT_OPEN,
    EVENT_CLOSED
}
