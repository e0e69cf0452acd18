package com.winemall.order.sales;

/// What an entry to a sale event was answered with, as far as operators are told.
public enum EntryOutcome {
    ADMITTED,
    WAITING,
    SOLD_OUT,
    ALREADY_ENTERED,
    INELIGIBLE,
    EVENT_NOT_OPEN,
    EVENT_CLOSED
}
