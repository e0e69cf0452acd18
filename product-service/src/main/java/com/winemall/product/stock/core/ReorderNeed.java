package com.winemall.product.stock.core;

import com.winemall.contracts.ProductId;

/// A product that runs low.
///
/// @param quantity the number of units to order from the supplier
public record ReorderNeed(ProductId productId, int quantity) {}
