package com.winemall.tokens;

/// The customer grade that a member has earned with orders. Access tokens have it in the claim
/// `grade`, unless it is STANDARD.
public enum Grade {
    STANDARD,
    VIP;

    public static final String CLAIM = "grade";
}
