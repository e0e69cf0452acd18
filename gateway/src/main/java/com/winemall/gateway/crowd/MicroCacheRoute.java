package com.winemall.gateway.crowd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.access.AccessToken;
import com.winemall.gateway.access.DirectAuthentication;
import com.winemall.gateway.routing.ServiceCalls;
import com.winemall.gateway.server.DirectRoute;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.gateway.server.QuotaExceeded;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/// Serves the requests of the shop's own pages from the [MicroCache]. Staff and other clients of
/// the API get a fresh response each time. Only answers with status 200 are served: after any other
/// status, and if the caller may not read the answer, the request is routed as usual. If the
/// service does not respond, the requests get a 503 without being routed.
@Component
class MicroCacheRoute implements DirectRoute {

    private final MicroCache answers;
    private final DirectAuthentication authentication;

    MicroCacheRoute(MicroCache answers, DirectAuthentication authentication) {
        this.answers = answers;
        this.authentication = authentication;
    }

    @Override
    public String name() {
        return "shared";
    }

    @Override
    public boolean matches(HttpMethod method, String path) {
        return method.equals(HttpMethod.GET) && path.startsWith("/api/");
    }

    @Override
    public boolean accepts(HttpServerRequest request) {
        return "same-origin".equals(request.requestHeaders().get("Sec-Fetch-Site"))
                && CachedResource.at(request.uri()).isPresent();
    }

    @Override
    public Mono<Void> answer(NettyExchange exchange) {
        return authentication.admit(exchange, true, reader -> answer(exchange, reader));
    }

    private Mono<Void> answer(NettyExchange exchange, @Nullable Jwt reader) {
        if (reader != null && AccessToken.isOfStaff(reader)) {
            return exchange.passOn();
        }
        var query = exchange.query();
        return answers.get(
                        query.isEmpty() ? exchange.path() : exchange.path() + "?" + query, reader)
                .filter(ServiceCalls.Response::isOk)
                .map(answer -> send(exchange, answer))
                .onErrorComplete(QuotaExceeded.class)
                .onErrorReturn(Mono.defer(exchange::unavailable))
                .defaultIfEmpty(exchange.passOn())
                .flatMap(response -> response);
    }

    private static Mono<Void> send(NettyExchange exchange, ServiceCalls.Response answer) {
        exchange.responseHeaders().setContentType(MediaType.APPLICATION_JSON);
        exchange.responseHeaders().setCacheControl("no-store");
        return exchange.send(answer.status(), answer.body().getBytes(UTF_8));
    }
}
