package com.winemall.order.sales.web;

/// How a sale event sells its units.
enum EventKind {
    /// First come, first served.
    RELEASE,
    /// To the customers on the merchant's list, who have some days to decide.
    ALLOCATION
}
