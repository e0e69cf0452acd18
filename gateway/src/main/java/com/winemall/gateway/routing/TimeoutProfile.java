package com.winemall.gateway.routing;

/// Groups calls by how long they may take. Each profile has its own timeout and its own circuit
/// breaker per service, so that payments that hang do not make the gateway refuse orders.
public enum TimeoutProfile {
    ORDINARY,
    /// The calls that begin, renew or end a login without hashing a password. They have stricter
    /// rate limits.
    CREDENTIALS,
    /// Like [#CREDENTIALS], for the calls that hash a password. That is slow on purpose, so they
    /// wait in a queue of their own.
    HASHING,
    /// Asks the payment provider for its page. The last winners of a release must not wait for this
    /// behind the payments of those who are already back from that page.
    CHECKOUT,

    /// Waits for the payment provider and for the stock to be committed.
    PAYMENT,

    /// Webhooks of the payment provider, which sends them again unless they are answered within
    /// seconds.
    WEBHOOK,
    /// Entering a sale or claiming a coupon, which thousands of customers do at the same time. A
    /// batch that takes longer costs all waiting entries their place in the queue, so the timeout
    /// has to be longer than a busy service needs.
    ENTRY,
    /// Batches in which the logins of browsers are renewed.
    RENEWAL,
    /// Requests with `Prefer: wait`. The seconds that the client asks for are added to the timeout.
    WAITING,
    /// Operators' calls that reach several services.
    OPERATIONS,
    AUDIT,
    /// Downloads of files with any number of rows, which take as long as the client needs to read
    /// them, and uploads of lists with thousands of wines.
    EXPORT,
    /// The public logs of sales. The list of a large ballot takes minutes on a phone, so these
    /// downloads wait in a queue of their own.
    LOGS,
    /// OpenAPI documents, which a service generates on the first request.
    DOCUMENTS,
    /// The gateway's own calls that keep open pages and watermarks up to date. The WebSockets of
    /// the pages end at the gateway and are not passed on to a service.
    LIVE
}
