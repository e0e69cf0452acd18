package com.winemall.settings.law;

/// The scope of age verification.
public enum AdultsOnly {
    OFF,
    ORDER,
    /// Proof of age is needed to order, and also to see wines, sales and coupon campaigns.
    ACCESS
}
