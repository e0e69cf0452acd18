package com.winemall.gateway.routing;

import java.time.Duration;

/// Groups calls by how long they may take. Each profile has its own timeout and its own circuit
/// breaker per service, so that payments that hang do not make the gateway refuse orders.
public enum TimeoutProfile {
    ORDINARY(Duration.ofSeconds(5)),
    /// The calls that begin, renew or end a login without hashing a password. They have stricter
    /// rate limits.
    CREDENTIALS(Duration.ofSeconds(10)),
    /// Like [#CREDENTIALS], for the calls that hash a password. That is slow on purpose, so they
    /// wait in a queue of their own.
    HASHING(Duration.ofSeconds(10)),
    /// Asks the payment provider for its page. The last winners of a release must not wait for this
    /// behind the payments of those who are already back from that page.
    CHECKOUT(Duration.ofSeconds(15)),

    /// Waits for the payment provider and for the stock to be committed.
    PAYMENT(Duration.ofSeconds(15)),

    /// Webhooks of the payment provider, which sends them again unless they are answered within
    /// seconds.
    WEBHOOK(Duration.ofSeconds(15)),
    /// Entering a sale or claiming a coupon, which thousands of customers do at the same time. A
    /// batch that takes longer costs all waiting entries their place in the queue, so the timeout
    /// has to be longer than a busy service needs.
    ENTRY(Duration.ofSeconds(15)),
    /// Batches in which the logins of browsers are renewed.
    RENEWAL(Duration.ofSeconds(15)),
    /// Requests with `Prefer: wait`. The seconds that the client asks for are added to the timeout.
    WAITING(Duration.ofSeconds(5)),
    /// Operators' calls that reach several services.
    OPERATIONS(Duration.ofSeconds(15)),
    AUDIT(Duration.ofSeconds(55)),
    /// Downloads of files with any number of rows, which take as long as the client needs to read
    /// them, and uploads and changes of thousands of wines.
    EXPORT(Duration.ofMinutes(10)),
    /// The public logs of sales. The list of a large ballot takes minutes on a phone, so these
    /// downloads wait in a queue of their own.
    LOGS(Duration.ofMinutes(10)),
    /// OpenAPI documents, which a service generates on the first request.
    DOCUMENTS(Duration.ofSeconds(15)),
    /// The gateway's own calls that keep open pages and watermarks up to date. The WebSockets of
    /// the pages end at the gateway and are not passed on to a service.
    LIVE(Duration.ofSeconds(5));

    private final Duration timeout;

    TimeoutProfile(Duration timeout) {
        this.timeout = timeout;
    }

    /// How long a service may take to respond. Calls read it through [ServiceTimeouts].
    public Duration timeout() {
        return timeout;
    }
}
