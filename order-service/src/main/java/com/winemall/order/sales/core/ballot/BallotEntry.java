package com.winemall.order.sales.core.ballot;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.Lottery;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One customer's entry in a ballot.
///
/// @param person the hash that stands for the customer in the published files
/// @param units the units requested per item, in offer order; 0 for none
/// @param exclusion the exclusion by staff, or null. An excluded entry stays in the list but gets
///   no lot
public record BallotEntry(
        CustomerId customerId,
        String person,
        List<Integer> units,
        boolean acceptsFewer,
        @Nullable Exclusion exclusion) {

    public static BallotEntry of(
            SaleId offer, CustomerId customer, List<Integer> units, boolean acceptsFewer) {
        return new BallotEntry(
                customer,
                Lottery.pseudonym(offer.value(), customer.value()),
                units,
                acceptsFewer,
                null);
    }

    public boolean excluded() {
        return exclusion != null;
    }

    /// @param reason the staff's explanation, which only the entry's customer sees; null once it is
    ///   erased as personal data
    public record Exclusion(@Nullable String reason, Instant at) {}
}
