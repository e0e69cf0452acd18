package com.winemall.tokens;

/// What a member or an API key may do. Access tokens list roles by these names in the claim
/// `roles`.
public enum Role {
    /// Every member has it, including staff. API keys never have it.
    CUSTOMER,
    /// Stock, packing, pick-up and shipment.
    CELLAR,
    /// Orders, refunds and mails.
    SUPPORT,
    /// Reads orders, payments and reports, and changes nothing.
    ACCOUNTING,
    /// Includes all other roles.
    ADMIN
}
