package com.winemall.contracts.user;

/// A security-sensitive change to shop access or payouts. All administrators are notified.
public enum SecurityChange {
    KEY_CREATED,
    /// An administrator's account was recovered, which revoked the API keys it had recently
    /// created.
    KEYS_REVOKED,
    /// An administrator's account was recovered, and these API keys are still valid.
    KEYS_KEPT,
    /// The administrator of these API keys has lost that role. They expire within a day, unless
    /// another administrator adopts them.
    KEYS_ORPHANED,
    KEY_ADOPTED,
    STAFF_INVITED,
    ROLE_CHANGED,
    ROLE_REMOVED,
    TWO_FACTOR_RESET,
    /// An account was given administrator access with a recovery link from the database.
    ADMINISTRATOR_RECOVERED,
    /// The database of accounts has lost data, which ended all logins and suspended these API keys.
    ACCOUNT_DATA_LOST,
    WEBHOOK_ADDED,
    WEBHOOK_CHANGED,
    WEBHOOK_SECRET_REPLACED,
    /// The database of webhooks has lost data, which suspended these endpoints.
    WEBHOOKS_SUSPENDED,
    BANK_ACCOUNT_CHANGED,
    /// The database of settings has lost data, which suspended the bank account.
    BANK_ACCOUNT_SUSPENDED
}
