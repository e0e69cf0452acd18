package com.winemall.gateway.server;

import com.winemall.gateway.client.QuotaExceededException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.webflux.error.ErrorWebExceptionHandler;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.stereotype.Component;
import org.springframework.util.InvalidMimeTypeException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;

/// Maps exceptions to problem documents (RFC 9457). Unexpected ones are logged without leaking
/// details to the client.
@Component
@Order(-2)
class ErrorHandler implements ErrorWebExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(ErrorHandler.class);

    private final ProblemWriter problems;

    ErrorHandler(ProblemWriter problems) {
        this.problems = problems;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
        if (exchange.getResponse().isCommitted()) {
            if (failure instanceof IllegalStateException && hasEnded(exchange)) {
                log.debug("the exchange ended while its response was being written", failure);
                return Mono.empty();
            }
            return Mono.error(failure);
        }
        if (failure instanceof QuotaExceededException rejection) {
            return rejection.isOwnShare()
                    ? problems.tooManyRequests(exchange, ProblemWriter.RETRY_AFTER)
                    : problems.overloaded(exchange);
        }
        if (failure instanceof InvalidMediaTypeException
                || failure instanceof InvalidMimeTypeException) {
            return problems.write(
                    exchange,
                    GatewayProblem.INVALID_REQUEST,
                    "The header Accept or Content-Type is malformed");
        }
        if (failure instanceof ErrorResponse response
                && response.getStatusCode().is4xxClientError()) {
            var problem = GatewayProblem.of(response.getStatusCode());
            exchange.getResponse().getHeaders().addAll(response.getHeaders());
            return problems.write(exchange, problem, problem.title);
        }
        if (failure instanceof ErrorResponse response
                && response.getStatusCode() == HttpStatus.SERVICE_UNAVAILABLE) {
            return problems.write(
                    exchange,
                    GatewayProblem.SERVICE_UNAVAILABLE,
                    "The service that stores this file is not responding; try again");
        }
        log.atError()
                .addKeyValue("traceId", RequestTrace.of(exchange).id())
                .addKeyValue("path", exchange.getRequest().getPath())
                .log("unexpected error", failure);
        return problems.write(exchange, GatewayProblem.INTERNAL_ERROR, "The error was logged");
    }

    /// When the response is complete or the client has disconnected, Reactor Netty 1.3.9 replaces
    /// the exchange's channel with one that has no event loop. Another thread that has not yet
    /// returned from writing the response then gets an [IllegalStateException]. Issue 3591 of
    /// reactor/reactor-netty reports the same exception for the library's HTTP client.
    private static boolean hasEnded(ServerWebExchange exchange) {
        Connection connection =
                ServerHttpResponseDecorator.getNativeResponse(exchange.getResponse());
        return !connection.channel().isRegistered();
    }
}
