package com.winemall.order.sales.core;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.Lottery;
import java.util.List;

/// What one customer asks of a ballot.
///
/// @param person the hash that stands for the customer in the published files
/// @param units for each item, in the offer's order; 0 for none
/// @param excluded by staff. The entry is then in the list, but gets no lot
public record BallotEntry(
        CustomerId customerId,
        String person,
        List<Integer> units,
        boolean acceptsFewer,
        boolean excluded) {

    public static BallotEntry of(
            SaleId offer, CustomerId customer, List<Integer> units, boolean acceptsFewer) {
        return new BallotEntry(
                customer,
                Lottery.pseudonym(offer.value(), customer.value()),
                units,
                acceptsFewer,
                false);
    }
}
