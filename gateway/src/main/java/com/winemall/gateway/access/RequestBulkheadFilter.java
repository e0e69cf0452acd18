package com.winemall.gateway.access;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.gateway.server.RequestFilter;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/// A per-IP bulkhead for in-flight requests, applied before authentication. It covers document
/// requests, which have no rate limit, and requests awaiting token verification.
///
/// It also puts the [Client] into the Reactor context, so that a document's upstream requests count
/// against that client's quota.
@Component
@Order(4)
class RequestBulkheadFilter implements RequestFilter {

    private static final int REQUESTS_MAX = 50_000;
    private static final int PER_ADDRESS_MAX = 2_000;
    private static final long MB = 1024 * 1024;

    /// A shorter response fits into the socket's buffer, so the gateway does not have to keep it.
    private static final int LONG_RESPONSE_BYTES = 32 * 1024;

    private final Quota requests;
    private final Quota longResponses;

    RequestBulkheadFilter(QuotaFactory quotas) {
        this.requests = quotas.create("open-requests", REQUESTS_MAX, PER_ADDRESS_MAX);
        this.longResponses = quotas.create("long-responses", 96 * MB, 12 * MB);
    }

    /// The gateway's own responses, such as the sitemap, stay in its memory until the client has
    /// read them, so the long ones have a quota, too.
    @Override
    public Mono<Void> filter(NettyExchange exchange, Chain next) {
        var client = new Client(null, exchange.address());
        var held = Disposables.swap();
        exchange.beforeResponse(bytes -> {
            if (bytes > LONG_RESPONSE_BYTES) {
                held.update(longResponses.take(client, bytes)::close);
            }
        });
        return requests.during(client, () -> next.filter(exchange))
                .doFinally(_ -> held.dispose())
                .contextWrite(context -> context.put(Client.class, client));
    }
}
