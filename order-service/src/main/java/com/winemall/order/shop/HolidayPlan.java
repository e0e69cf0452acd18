package com.winemall.order.shop;

import com.winemall.contracts.LocalizedText;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.Map;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/// The one row that has the present or the next holiday. It always exists, so that two operators
/// who plan a holiday at the same moment do not both insert it.
@Entity
public final class HolidayPlan {

    static final boolean SINGLETON_ID = true;

    @SuppressWarnings({"UnusedVariable", "FieldCanBeFinal"}) // JPA reads and sets it.
    @Id
    private boolean id = SINGLETON_ID;

    private @Nullable Instant closedAt;
    private @Nullable Instant openAt;

    @JdbcTypeCode(SqlTypes.JSON)
    private Map<String, String> message = Map.of();

    /// Returns null if no holiday is planned.
    @Nullable Holiday holiday() {
        return closedAt == null || openAt == null
                ? null
                : new Holiday(closedAt, openAt, LocalizedText.ofCodes(message));
    }

    void set(Holiday holiday) {
        closedAt = holiday.from();
        openAt = holiday.until();
        message = holiday.message().byCode();
    }

    void clear() {
        closedAt = null;
        openAt = null;
    }
}
