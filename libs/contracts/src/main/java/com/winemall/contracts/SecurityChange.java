package com.winemall.contracts;

/// A change of who can reach the shop or gets its money. All administrators are told of each.
public enum SecurityChange {
    KEY_CREATED,
    /// An administrator's account was recovered, which has revoked the keys that it made lately.
    KEYS_REVOKED,
    /// An administrator's account was recovered, and these keys of the shop are still valid.
    KEYS_KEPT,
    STAFF_INVITED,
    ROLE_CHANGED,
    ROLE_REMOVED,
    SECOND_FACTOR_RESET,
    WEBHOOK_ADDED,
    WEBHOOK_CHANGED,
    WEBHOOK_SECRET_REPLACED,
    BANK_ACCOUNT_CHANGED
}
