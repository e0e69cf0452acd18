package com.winemall.product.stock.core;

/// When a product is ordered from the supplier, and how much of it.
///
/// @param point the reorder point, in available units; negative to reorder only after a rejected
///   reservation
/// @param quantity the number of units to order
public record ReorderPolicy(int point, int quantity) {}
