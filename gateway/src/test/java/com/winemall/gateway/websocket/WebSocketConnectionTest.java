package com.winemall.gateway.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WebSocketConnectionTest {

    private static final ConnectionSettings SETTINGS =
            new ConnectionSettings(1, 1, Duration.ofSeconds(20), Duration.ofSeconds(50));

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<CloseReason> closings = new ArrayList<>();
    private final WebSocketConnection connection =
            new WebSocketConnection(channel, InetAddress.getLoopbackAddress(), null, closings::add);

    @Test
    void an_idle_connection_is_pinged_once_in_each_heartbeat() {
        connection.keepAlive(SETTINGS, after(19));
        connection.keepAlive(SETTINGS, after(21));
        connection.keepAlive(SETTINGS, after(22));

        assertThat(channel.outboundMessages())
                .singleElement()
                .isInstanceOf(PingWebSocketFrame.class);
    }

    @Test
    void a_silent_page_is_closed_once_and_gets_nothing_more() {
        connection.keepAlive(SETTINGS, after(51));
        connection.keepAlive(SETTINGS, after(52));
        connection.send("{}");
        channel.advanceTimeBy(2, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();

        assertThat(closings).containsExactly(CloseReason.UNRESPONSIVE);
        assertThat(channel.outboundMessages())
                .singleElement()
                .isInstanceOfSatisfying(
                        CloseWebSocketFrame.class,
                        frame -> assertThat(frame.statusCode()).isEqualTo(4408));
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void contradictory_settings_are_rejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new ConnectionSettings(
                                1, 1, Duration.ofSeconds(20), Duration.ofSeconds(20)));
    }

    private static long after(int seconds) {
        return System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    }
}
