package com.winemall.tokens;

/// The customer grade that a user has earned with orders. Access tokens have it in the claim
/// `grade`, unless it is STANDARD.
public enum Grade {
    STANDARD,
    VIP;

    public static final String CLAIM = "grade";

    /// A user is VIP while one paid order has at least this many bottles.
    public static final int VIP_BOTTLES_MIN = 100;
}
