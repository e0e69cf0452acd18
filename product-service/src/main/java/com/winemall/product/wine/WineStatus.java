package com.winemall.product.wine;

/// Whether customers are offered a wine. Only a published wine is listed and takes orders outside a
/// sale.
public enum WineStatus {
    /// Only staff can read it, unless a sale or an order has it.
    DRAFT,
    PUBLISHED,
    /// Customers can still read it by its id, so that their orders and links lead to it.
    ARCHIVED
}
