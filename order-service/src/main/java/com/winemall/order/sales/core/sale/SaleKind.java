package com.winemall.order.sales.core.sale;

/// How a sale admits its customers.
public enum SaleKind {
    /// All customers can enter, and the first ones get the units.
    RELEASE,
    /// The customers on the merchant's list have some days to take their shares.
    ALLOCATION,
    /// All customers can enter for some days, and a draw decides who gets the units.
    BALLOT
}
