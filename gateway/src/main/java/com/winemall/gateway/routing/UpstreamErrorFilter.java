package com.winemall.gateway.routing;

import com.winemall.gateway.server.ProblemWriter;
import com.winemall.gateway.server.RequestTrace;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import java.time.Duration;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/// Returns 503 if a service does not respond, or truncates a short response.
@Component
class UpstreamErrorFilter implements GlobalFilter, Ordered {

    private static final Logger log = LoggerFactory.getLogger(UpstreamErrorFilter.class);

    private final ProblemWriter problems;
    private final ServiceTimeoutPolicy timeouts;

    UpstreamErrorFilter(ProblemWriter problems, ServiceTimeoutPolicy timeouts) {
        this.problems = problems;
        this.timeouts = timeouts;
    }

    @Override
    public int getOrder() {
        return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER - 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        var response = exchange.getResponse();
        var complete = new CompleteResponse(response, timeouts.ofShortBody());
        return chain.filter(exchange.mutate().response(complete).build())
                .onErrorResume(failure ->
                        response.isCommitted()
                                ? Mono.error(failure)
                                : respondUnavailable(exchange, failure));
    }

    private Mono<Void> respondUnavailable(ServerWebExchange exchange, Throwable failure) {
        if (!(failure instanceof CallNotPermittedException)) {
            log.atWarn()
                    .addKeyValue("upstream", Upstream.of(exchange))
                    .addKeyValue("traceId", RequestTrace.of(exchange).id())
                    .addKeyValue("reason", failure.toString())
                    .log("no response from service");
        }
        ServerWebExchangeUtils.reset(exchange);
        return ServiceBulkhead.isRejection(failure)
                ? problems.overloaded(exchange)
                : problems.unavailable(exchange);
    }

    /// Reads a short body completely before it writes the status. If the body breaks off, the
    /// status can then still be changed to 503.
    private static final class CompleteResponse extends ServerHttpResponseDecorator {

        private static final int SHORT_BODY_BYTES = 16 * 1024;

        private final Duration timeout;

        CompleteResponse(ServerHttpResponse response, Duration timeout) {
            super(response);
            this.timeout = timeout;
        }

        @Override
        public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
            long length = getHeaders().getContentLength();
            return length < 0 || length > SHORT_BODY_BYTES
                    ? super.writeWith(body)
                    : super.writeWith(DataBufferUtils.join(body).timeout(timeout));
        }
    }
}
