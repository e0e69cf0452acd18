package com.winemall.order.sales.core.ballot;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// One line in the file of a ballot's outcomes. The names are published, and
/// docs/reference/admission-log.md explains them.
public record BallotOutcome(
        Event event, int units, @Nullable By by, @Nullable String reason, @Nullable Instant dueAt) {

    public static final String ACCOUNT_DELETED = "ACCOUNT_DELETED";
    public static final String STAFF_INVOLVED = "STAFF_INVOLVED";

    public static BallotOutcome paid(int units, @Nullable String reason, @Nullable Instant dueAt) {
        return new BallotOutcome(Event.PAID, units, null, reason, dueAt);
    }

    public enum Event {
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

        public BallotOutcome of(int units) {
            return new BallotOutcome(this, units, null, null, null);
        }

        public BallotOutcome of(int units, String reason) {
            return new BallotOutcome(this, units, null, reason, null);
        }
    }

    public enum By {
        CUSTOMER,
        STAFF,
        SHOP;

        public BallotOutcome cancelled(int units, @Nullable String reason) {
            return new BallotOutcome(Event.CANCELLED, units, this, reason, null);
        }
    }

    /// Only these two events say something without units.
    public boolean isEmpty() {
        return units <= 0 && event != Event.PASSED_OVER && event != Event.CLOSED;
    }
}
