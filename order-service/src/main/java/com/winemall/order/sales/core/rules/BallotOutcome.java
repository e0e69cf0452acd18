package com.winemall.order.sales.core.rules;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What a line of a ballot's outcomes says. The names are published, and
/// docs/reference/admission-log.md explains them.
record BallotOutcome(
        Event event, int units, @Nullable By by, @Nullable String reason, @Nullable Instant dueAt) {

    static final String ACCOUNT_DELETED = "ACCOUNT_DELETED";
    static final String STAFF_INVOLVED = "STAFF_INVOLVED";

    static BallotOutcome paid(int units, @Nullable String reason, @Nullable Instant dueAt) {
        return new BallotOutcome(Event.PAID, units, null, reason, dueAt);
    }

    enum Event {
        ORDERED,
        PAID,
        LAPSED,
        CANCELLED,
        REFUNDED,
        PASSED_ON,
        PASSED_OVER,
        TAKEN_BACK,
        ADDED,
        WRITTEN_OFF,
        SOLD_AT_COUNTER,
        CLOSED,
        SHELVED;

        BallotOutcome of(int units) {
            return new BallotOutcome(this, units, null, null, null);
        }

        BallotOutcome of(int units, String reason) {
            return new BallotOutcome(this, units, null, reason, null);
        }
    }

    enum By {
        CUSTOMER,
        STAFF,
        SHOP;

        BallotOutcome cancelled(int units, @Nullable String reason) {
            return new BallotOutcome(Event.CANCELLED, units, this, reason, null);
        }
    }

    /// Only these two events say something without units.
    boolean isEmpty() {
        return units <= 0 && event != Event.PASSED_OVER && event != Event.CLOSED;
    }
}
