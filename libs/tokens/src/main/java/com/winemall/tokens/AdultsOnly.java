package com.winemall.tokens;

/// What needs a proof of age: `winemall.shop.adult-check`.
public enum AdultsOnly {
    OFF,
    ORDER,
    /// A proof of age is needed to order, and also to see wines, sales and coupon campaigns.
    ACCESS
}
