package com.winemall.starter.clients.api;

/// An amount of money that the merchant has entered.
///
/// @param kind what the amount is for
/// @param name the name of its wine, case, sale, delivery zone, coupon campaign or discount code;
///   empty for the flat delivery rate
/// @param amount the amount, in minor units of the shop's currency
public record StoredAmount(Kind kind, String name, long amount) {

    /// The kinds of which a shop has many come last, so a shortened list shows all others.
    public enum Kind {
        DELIVERY_COST,
        FREE_DELIVERY_FROM,
        DISCOUNT,
        DISCOUNT_MAX,
        MINIMUM_SUBTOTAL,
        SALE_PRICE,
        CASE_PRICE,
        WINE_PRICE,
        FORMER_PRICE
    }
}
