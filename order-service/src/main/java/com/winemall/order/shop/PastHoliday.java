package com.winemall.order.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;

/// A holiday that had begun when it was replaced or removed.
@Entity
public final class PastHoliday {

    @Id private Instant closedAt;
    private Instant openAt;

    /// For JPA, which sets the fields afterwards.
    @SuppressWarnings("NullAway.Init")
    private PastHoliday() {}

    PastHoliday(Instant closedAt, Instant openAt) {
        this.closedAt = closedAt;
        this.openAt = openAt;
    }

    HolidayPeriod period() {
        return new HolidayPeriod(closedAt, openAt);
    }
}
