package com.winemall.gateway.access;

import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaExceededException;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import com.winemall.gateway.server.ServerConfiguration;
import io.netty.channel.ChannelException;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Buffers the request body, up to a size limit, before proxying. A slow client therefore holds no
/// upstream connection and cannot trip a circuit breaker.
///
/// Small bodies, large bodies and files have separate bulkheads, so uploads cannot starve entries,
/// orders and payments.
@Component
public class RequestBodyFilter implements GlobalFilter, Ordered {

    private static final long MB = 1024 * 1024;
    private static final int SHORT_BYTES_MAX = 4 * 1024;
    private static final int BYTES_MAX = 256 * 1024;

    /// The size limit for the imports and photos of staff, which matches the services' limit.
    private static final int FILE_BYTES_MAX = 16 * 1024 * 1024;

    private static final Set<String> FILE_TYPES =
            Set.of("application/octet-stream", "text/csv", "image/jpeg", "image/png", "image/webp");

    private final ProblemWriter problems;
    private final Quota shortBodies;
    private final Quota longBodies;
    private final Quota files;

    RequestBodyFilter(ProblemWriter problems, QuotaFactory quotas) {
        this.shortBodies = quotas.create("short-bodies", 32 * MB, 2 * MB, MB);
        this.longBodies = quotas.create("long-bodies", 24 * MB, 3 * MB, MB);
        this.files = quotas.create("files", 48 * MB, 32 * MB);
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
    /// problem document instead. The result fails with [QuotaExceededException] if the body quota
    /// is exhausted.
    ///
    /// @param then the callback, which receives the body and an exchange that can replay it
    public Mono<Void> read(
            ServerWebExchange exchange, BiFunction<ServerWebExchange, byte[], Mono<Void>> then) {
        var headers = exchange.getRequest().getHeaders();
        long length = headers.getContentLength();
        int limit = isFileOfStaff(exchange) ? FILE_BYTES_MAX : BYTES_MAX;
        if (length > limit) {
            return tooLarge(exchange, limit);
        }
        if (length <= 0 && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING)) {
            return then.apply(exchange, new byte[0]);
        }
        var client = AccessToken.clientOf(exchange);
        var body = new BufferedBody(limit, bytes -> quotaFor(bytes, limit).take(client, bytes));
        // A client that is slow to read its response does not keep the body in memory.
        exchange.getResponse().beforeCommit(() -> Mono.fromRunnable(body::close));
        return body.read(
                        exchange.getRequest().getBody(),
                        Math.clamp(length, 0, limit),
                        ServerConfiguration.BODY_TIMEOUT)
                .thenReturn(Mono.defer(() -> then.apply(withBody(exchange, body), body.bytes())))
                .onErrorResume(failure -> Mono.just(reject(exchange, failure, limit)))
                .flatMap(result -> result)
                .doFinally(_ -> body.close());
    }

    private Quota quotaFor(int bytes, int limit) {
        if (limit == FILE_BYTES_MAX) {
            return files;
        }
        return bytes <= SHORT_BYTES_MAX ? shortBodies : longBodies;
    }

    /// A customer never gets the higher limit, because the gateway holds each body in memory.
    private static boolean isFileOfStaff(ServerWebExchange exchange) {
        var token = AccessToken.verified(exchange);
        if (token == null || !AccessToken.isOfStaff(token)) {
            return false;
        }
        var type = exchange.getRequest().getHeaders().getFirst(HttpHeaders.CONTENT_TYPE);
        return type != null
                && FILE_TYPES.contains(type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT));
    }

    private Mono<Void> reject(ServerWebExchange exchange, Throwable failure, int limit) {
        return switch (failure) {
            case DataBufferLimitException _ -> tooLarge(exchange, limit);
            case QuotaExceededException _ -> Mono.error(failure);
            case ChannelException _, TimeoutException _ ->
                    problems.write(
                            exchange, GatewayProblem.REQUEST_TIMEOUT, "The body did not arrive");
            default ->
                    problems.write(
                            exchange, GatewayProblem.INVALID_REQUEST, "The body is incomplete");
        };
    }

    private Mono<Void> tooLarge(ServerWebExchange exchange, int limit) {
        return problems.write(
                exchange,
                GatewayProblem.PAYLOAD_TOO_LARGE,
                "The body may have at most " + limit + " bytes");
    }

    private static ServerWebExchange withBody(ServerWebExchange exchange, BufferedBody body) {
        return exchange.mutate().request(new CompleteRequest(exchange.getRequest(), body)).build();
    }

    private static final class CompleteRequest extends ServerHttpRequestDecorator {

        private final BufferedBody body;

        CompleteRequest(ServerHttpRequest request, BufferedBody body) {
            super(request);
            this.body = body;
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return Flux.defer(
                    () -> Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(body.bytes())));
        }
    }
}
