package com.winemall.product.stock;

/// When a product is ordered from the supplier, and how much of it.
///
/// @param point number of available units at which more are ordered; below 0 to order only after a
///   refused reservation
/// @param quantity units to order
public record ReorderPolicy(int point, int quantity) {}
