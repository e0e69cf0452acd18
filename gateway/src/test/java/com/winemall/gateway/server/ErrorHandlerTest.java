package com.winemall.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.server.reactive.ReactorHttpHandlerAdapter;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.adapter.HttpWebHandlerAdapter;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.Connection;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

/// Each test begins with an exchange of a real server, whose response is committed but unfinished.
class ErrorHandlerTest {

    private final CompletableFuture<ServerWebExchange> committed = new CompletableFuture<>();
    private final Sinks.Empty<Void> endOfResponse = Sinks.empty();
    private DisposableServer server;
    private Disposable client;

    @BeforeEach
    void beginAnExchange() {
        var handler = new ReactorHttpHandlerAdapter(new HttpWebHandlerAdapter(this::respond));
        server = HttpServer.create().host("localhost").handle(handler).bindNow();
        client =
                HttpClient.newConnection()
                        .remoteAddress(server::address)
                        .get()
                        .response()
                        .subscribe();
        await().until(committed::isDone);
    }

    @AfterEach
    void stop() {
        client.dispose();
        server.disposeNow();
    }

    @Test
    void the_loss_of_the_channel_after_a_complete_response_is_no_error() {
        endOfResponse.tryEmitEmpty().orThrow();

        assertThat(passedOn(awaitLossOfChannel())).isNull();
    }

    @Test
    void the_loss_of_the_channel_after_the_client_has_disconnected_is_no_error() {
        client.dispose();

        assertThat(passedOn(awaitLossOfChannel())).isNull();
    }

    @Test
    void another_failure_after_the_end_is_passed_on() {
        var failure = new IllegalArgumentException("a bug");
        client.dispose();
        awaitLossOfChannel();

        assertThat(passedOn(failure)).isSameAs(failure);
    }

    @Test
    void a_failure_is_passed_on_while_the_client_is_waiting() {
        var failure = new IllegalStateException("a bug");

        assertThat(passedOn(failure)).isSameAs(failure);
    }

    private Mono<Void> respond(ServerWebExchange exchange) {
        return exchange.getResponse()
                .setComplete()
                .doOnSuccess(_ -> committed.complete(exchange))
                .then(endOfResponse.asMono());
    }

    /// Returns the exception that a thread gets if it is still writing at that moment.
    private Throwable awaitLossOfChannel() {
        Connection connection =
                ServerHttpResponseDecorator.getNativeResponse(committed.join().getResponse());
        return await().until(
                        () -> catchThrowable(connection.channel()::eventLoop), Objects::nonNull);
    }

    private Throwable passedOn(Throwable failure) {
        return catchThrowable(new ErrorHandler(null).handle(committed.join(), failure)::block);
    }
}
