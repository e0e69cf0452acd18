package com.winemall.gateway.routing;

/// Groups calls by how long they may take. Each profile has its own timeout and its own circuit
/// breaker per service, so that payments that hang do not make the gateway refuse orders.
public enum TimeoutProfile {
    ORDINARY,
    /// Passwords are slow to check on purpose. These calls also have stricter rate limits.
    CREDENTIALS,
    /// Waits for the payment provider and for the stock to be committed.
    PAYMENT,
    /// Entering a sale event or claiming a coupon, with thousands of others.
    ENTRY,
    /// With `Prefer: wait`: the timeout comes on top of the seconds the client asked for.
    WAITING,
    /// Operators' calls that reach several services.
    OPERATIONS,
    AUDIT,
    /// Files with any number of rows, as fast as the client reads them.
    EXPORT,
    /// OpenAPI documents, which a service generates on the first request.
    DOCUMENTS,
    /// What the gateway reads to keep open pages up to date. Their own connections end at the
    /// gateway.
    LIVE
}
