package com.winemall.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.FileSystemResource;
import reactor.netty.http.server.HttpServer;

class ServerConfigurationTest {

    private static final int CONNECTIONS = 40;

    @Test
    void an_idle_connection_outlasts_the_two_minutes_for_which_caddy_reuses_it()
            throws IOException {
        var settings =
                new YamlPropertySourceLoader()
                        .load(
                                "gateway",
                                new FileSystemResource("src/main/resources/application.yaml"));

        var idle = String.valueOf(settings.getFirst().getProperty("server.netty.idle-timeout"));

        assertThat(DurationStyle.detectAndParse(idle)).isGreaterThan(Duration.ofSeconds(130));
    }

    @Test
    void all_waiting_connections_are_accepted_in_one_round_of_the_event_loop() {
        var local = HttpServer.create().host("127.0.0.1");
        var server = new ServerConfiguration().acceptorCustomizer().apply(local).bindNow();
        try {
            var firstRound = new FirstRound();

            // The event loop accepts nothing while it makes the connections itself.
            server.channel()
                    .eventLoop()
                    .submit(() -> {
                        server.channel().pipeline().addFirst(firstRound);
                        for (int i = 0; i < CONNECTIONS; i++) {
                            new Socket(server.host(), server.port()).close();
                        }
                        return null;
                    })
                    .syncUninterruptibly();

            assertThat(firstRound.total)
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(CONNECTIONS);
        } finally {
            server.disposeNow();
        }
    }

    /// Counts the connections that the server accepts in its first round.
    private static final class FirstRound extends ChannelInboundHandlerAdapter {

        final CompletableFuture<Integer> total = new CompletableFuture<>();
        private int accepted;

        @Override
        public void channelRead(ChannelHandlerContext context, Object connection) {
            accepted++;
            context.fireChannelRead(connection);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            total.complete(accepted);
        }
    }
}
