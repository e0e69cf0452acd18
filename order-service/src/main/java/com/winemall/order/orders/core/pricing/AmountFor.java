package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.ProductId;

/// The item whose price a goodwill refund reduces.
public sealed interface AmountFor {

    record WholeOrder() implements AmountFor {}

    record Wine(ProductId productId) implements AmountFor {}

    record Delivery() implements AmountFor {}
}
