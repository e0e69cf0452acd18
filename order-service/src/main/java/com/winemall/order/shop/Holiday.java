package com.winemall.order.shop;

import com.winemall.contracts.LocalizedText;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.util.Map;

/// A holiday, during which the shop accepts no new orders.
///
/// @param from when the holiday starts
/// @param until when the shop reopens
/// @param message the notice shown to customers
public record Holiday(Instant from, Instant until, LocalizedText message) {

    public static final Problem SHOP_ON_HOLIDAY =
            new Problem("SHOP_ON_HOLIDAY", 409, "The shop is closed");

    public boolean includes(Instant now) {
        return !now.isBefore(from) && now.isBefore(until);
    }

    /// The rejection of a request that would lead to a new order.
    public ProblemException rejection() {
        return new ProblemException(
                SHOP_ON_HOLIDAY,
                "The shop takes new orders again at " + until,
                Map.of("until", until, "message", message));
    }
}
