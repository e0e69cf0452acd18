package com.winemall.gateway.routing;

import com.winemall.gateway.server.RequestTrace;
import io.micrometer.tracing.propagation.Propagator;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.headers.HttpHeadersFilter;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;

/// Adds the client's address, the scheme and port of its request, and the trace. The framework's
/// filters run before this one, and have removed the client's own values of these headers.
@Component
@Order(Ordered.LOWEST_PRECEDENCE)
class UpstreamHeadersFilter implements HttpHeadersFilter {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final Propagator propagator;

    UpstreamHeadersFilter(Propagator propagator) {
        this.propagator = propagator;
    }

    @Override
    public HttpHeaders filter(HttpHeaders headers, ServerWebExchange exchange) {
        var request = exchange.getRequest();
        var client = request.getRemoteAddress();
        if (client != null) {
            headers.set("X-Forwarded-For", client.getAddress().getHostAddress());
        }
        var uri = request.getURI();
        headers.set("X-Forwarded-Proto", uri.getScheme());
        headers.set("X-Forwarded-Port", Integer.toString(portOf(uri)));
        propagator.inject(RequestTrace.of(exchange).context(), headers, UpstreamHeadersFilter::set);
        return headers;
    }

    private static int portOf(URI uri) {
        if (uri.getPort() != -1) {
            return uri.getPort();
        }
        return "https".equals(uri.getScheme()) ? HTTPS_PORT : HTTP_PORT;
    }

    private static void set(@Nullable HttpHeaders headers, String name, String value) {
        if (headers != null) {
            headers.set(name, value);
        }
    }
}
