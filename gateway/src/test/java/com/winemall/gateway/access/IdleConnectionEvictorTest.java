package com.winemall.gateway.access;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;

class IdleConnectionEvictorTest {

    @Test
    void the_connection_that_has_been_idle_longest_is_closed_and_a_busy_one_is_not()
            throws IOException {
        var rest = new CompletableFuture<String>();
        var loop = LoopResources.create("idle", 1, true);
        var server =
                HttpServer.create()
                        .host("127.0.0.1")
                        .runOn(loop)
                        .childObserve(new IdleConnectionEvictor(1, _ -> true))
                        .route(routes ->
                                routes.get(
                                                "/quick",
                                                (_, response) ->
                                                        response.sendString(Mono.just("!")))
                                        .get(
                                                "/slow",
                                                (_, response) ->
                                                        response.sendString(
                                                                Flux.just("!")
                                                                        .concatWith(
                                                                                Mono.fromFuture(
                                                                                        rest)))))
                        .bindNow();
        try (var busy = new Socket(server.host(), server.port());
                var older = new Socket(server.host(), server.port());
                var newer = new Socket(server.host(), server.port())) {
            assertThat(responds(busy, "/quick")).isTrue();
            assertThat(responds(busy, "/slow")).isTrue();
            assertThat(responds(older, "/quick")).isTrue();
            assertThat(responds(newer, "/quick")).isTrue();

            assertThat(older.getInputStream().read()).isEqualTo(-1);
            assertThat(responds(newer, "/quick")).isTrue();
            rest.complete("!");
            assertThat(receivesMark(busy)).isTrue();
        } finally {
            server.disposeNow();
            loop.dispose();
        }
    }

    private static boolean responds(Socket socket, String path) throws IOException {
        socket.setSoTimeout(30_000);
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: shop\r\n\r\n").getBytes(US_ASCII));
        return receivesMark(socket);
    }

    private static boolean receivesMark(Socket socket) throws IOException {
        int next;
        do {
            next = socket.getInputStream().read();
        } while (next >= 0 && next != '!');
        return next == '!';
    }
}
