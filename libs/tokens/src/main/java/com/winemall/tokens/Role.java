package com.winemall.tokens;

/// The role of a user or an API key (RBAC). Access tokens list roles by these names in the claim
/// `roles`.
public enum Role {
    /// Every user has it, including staff. API keys never have it.
    CUSTOMER,
    /// Stock, packing, pick-up and shipment.
    CELLAR,
    /// Orders, refunds and emails.
    SUPPORT,
    /// Read-only access to orders, payments and reports.
    ACCOUNTING,
    /// Includes all other roles.
    ADMIN
}
