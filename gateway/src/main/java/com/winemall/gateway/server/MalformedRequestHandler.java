package com.winemall.gateway.server;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerResponse;

/// Spring responds to a request line that is not a URI with an empty 400, before any filter runs.
/// This adds the problem document.
@Component
class MalformedRequestHandler implements NettyServerCustomizer {

    private final byte[] document;

    MalformedRequestHandler(ProblemWriter problems) {
        this.document =
                problems.document(
                        GatewayProblem.INVALID_REQUEST, "The request target is not a URI", "/");
    }

    @Override
    public HttpServer apply(HttpServer server) {
        return server.mapHandle(
                (handled, connection) -> handled.then(Mono.defer(() -> write(connection))));
    }

    private Mono<Void> write(Connection connection) {
        if (connection instanceof HttpServerResponse response
                && !response.hasSentHeaders()
                && response.status().equals(HttpResponseStatus.BAD_REQUEST)) {
            return response.header(
                            HttpHeaderNames.CONTENT_TYPE, MediaType.APPLICATION_PROBLEM_JSON_VALUE)
                    .header(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(document.length))
                    .sendByteArray(Mono.just(document))
                    .then();
        }
        return Mono.empty();
    }
}
