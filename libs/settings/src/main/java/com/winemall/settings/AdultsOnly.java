package com.winemall.settings;

/// What needs a proof of age.
public enum AdultsOnly {
    OFF,
    ORDER,
    /// A proof of age is needed to order, and also to see wines, sales and coupon campaigns.
    ACCESS
}
