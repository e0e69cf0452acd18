package com.winemall.gateway.routing;

import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.problem.ProblemWriter;
import io.netty.channel.ChannelException;
import java.util.function.BiFunction;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Reads a request's body, up to a size, before a service is called: a slow client costs no
/// connection to the service and does not open its circuit breaker.
@Component
public class RequestBodyFilter implements GlobalFilter, Ordered {

    private static final int BYTES_MAX = 256 * 1024;

    private final ProblemWriter problems;

    RequestBodyFilter(ProblemWriter problems) {
        this.problems = problems;
    }

    @Override
    public int getOrder() {
        return -50;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        return read(exchange, (complete, _) -> chain.filter(complete));
    }

    /// Reads the body and passes it on. If the body is too large or incomplete, it responds with a
    /// problem document instead.
    ///
    /// @param then is given the body, and an exchange from which it can be read again
    public Mono<Void> read(
            ServerWebExchange exchange, BiFunction<ServerWebExchange, byte[], Mono<Void>> then) {
        var headers = exchange.getRequest().getHeaders();
        long length = headers.getContentLength();
        if (length > BYTES_MAX) {
            return tooLarge(exchange);
        }
        if (length <= 0 && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING)) {
            return then.apply(exchange, new byte[0]);
        }
        return DataBufferUtils.join(exchange.getRequest().getBody(), BYTES_MAX)
                .map(RequestBodyFilter::bytes)
                .defaultIfEmpty(new byte[0])
                .map(body -> then.apply(withBody(exchange, body), body))
                .onErrorResume(failure -> Mono.just(refuse(exchange, failure)))
                .flatMap(result -> result);
    }

    private Mono<Void> refuse(ServerWebExchange exchange, Throwable failure) {
        return switch (failure) {
            case DataBufferLimitException _ -> tooLarge(exchange);
            case ChannelException _ ->
                    problems.write(
                            exchange, GatewayProblem.REQUEST_TIMEOUT, "The body did not arrive");
            default ->
                    problems.write(
                            exchange, GatewayProblem.INVALID_REQUEST, "The body is incomplete");
        };
    }

    private Mono<Void> tooLarge(ServerWebExchange exchange) {
        return problems.write(
                exchange,
                GatewayProblem.PAYLOAD_TOO_LARGE,
                "The body may have at most " + BYTES_MAX + " bytes");
    }

    private static byte[] bytes(DataBuffer buffer) {
        var bytes = new byte[buffer.readableByteCount()];
        buffer.read(bytes);
        DataBufferUtils.release(buffer);
        return bytes;
    }

    private static ServerWebExchange withBody(ServerWebExchange exchange, byte[] body) {
        return exchange.mutate().request(new CompleteRequest(exchange.getRequest(), body)).build();
    }

    private static final class CompleteRequest extends ServerHttpRequestDecorator {

        private final byte[] body;

        CompleteRequest(ServerHttpRequest request, byte[] body) {
            super(request);
            this.body = body;
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return Flux.defer(() -> Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(body)));
        }
    }
}
