package com.winemall.contracts.order;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.SaleId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Customers joined the waitlist of a release. Thousands do so in the first second, so one message
/// lists all whose positions were committed together.
///
/// @param positions the customers' positions; never empty
/// @param wine the title of the wine; absent if it is not known
public record WaitlistJoined(
        SaleId saleId,
        String saleName,
        List<Position> positions,
        Instant at,
        @Nullable LocalizedText wine)
        implements Notice {

    public WaitlistJoined {
        positions = List.copyOf(positions);
    }

    @Override
    public String key() {
        return saleId.toString();
    }

    /// One customer on the waitlist.
    ///
    /// @param ticket the number with which the customer joined, as in [SaleNotice#ticket]
    /// @param position the 1-based waitlist position
    public record Position(CustomerId customerId, long ticket, long position) {}
}
