package com.winemall.gateway.server;

import com.winemall.gateway.ratelimit.Quota;
import com.winemall.gateway.ratelimit.Quotas;
import com.winemall.gateway.ratelimit.RateLimiter.Client;
import java.util.function.Supplier;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/// Limits what one address can hold before the gateway knows who is logged in. That includes the
/// requests for documents, which have no rate limit, and those that wait for a check of their
/// token.
///
/// It also puts the [Client] into Reactor's context, so that the calls which a document needs are
/// taken from that client's share.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 4)
class OpenRequests implements WebFilter {

    private static final int REQUESTS_MAX = 50_000;
    private static final int PER_ADDRESS_MAX = 2_000;
    private static final long MB = 1024 * 1024;

    /// A shorter response fits into the socket's buffer, so the gateway does not have to keep it.
    private static final int LONG_RESPONSE_BYTES = 32 * 1024;

    private final Quota requests;
    private final Quota longResponses;

    OpenRequests(Quotas quotas) {
        this.requests = quotas.create("open-requests", REQUESTS_MAX, PER_ADDRESS_MAX);
        this.longResponses = quotas.create("long-responses", 96 * MB, 12 * MB);
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        var client = Client.of(exchange.getRequest(), null);
        var held = Disposables.swap();
        exchange.getResponse()
                .beforeCommit(() -> Mono.fromRunnable(() -> holdResponse(exchange, client, held)));
        return during(client, () -> chain.filter(exchange)).doFinally(_ -> held.dispose());
    }

    Mono<Void> during(Client client, Supplier<Mono<Void>> serving) {
        return requests.during(client, serving)
                .contextWrite(context -> context.put(Client.class, client));
    }

    /// Counts the response of a [DirectRoute] until it has been written.
    Mono<Void> whileSending(Client client, int length, Supplier<Mono<Void>> sending) {
        return length > LONG_RESPONSE_BYTES
                ? Mono.using(
                        () -> longResponses.take(client, length),
                        _ -> sending.get(),
                        Quota.Lease::close)
                : Mono.defer(sending);
    }

    /// The gateway's own responses, such as the sitemap, stay in its memory until the client has
    /// read them. The responses of services are streamed.
    private void holdResponse(ServerWebExchange exchange, Client client, Disposable.Swap held) {
        long length = exchange.getResponse().getHeaders().getContentLength();
        if (length > LONG_RESPONSE_BYTES && !ServerWebExchangeUtils.isAlreadyRouted(exchange)) {
            var lease = longResponses.take(client, length);
            held.update(lease::close);
        }
    }
}
