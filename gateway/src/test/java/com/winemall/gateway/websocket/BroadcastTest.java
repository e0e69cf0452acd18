package com.winemall.gateway.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BroadcastTest {

    private static final int CONNECTIONS =
            Broadcast.URGENT_FRAMES_PER_TICK + Broadcast.FRAMES_PER_TICK;

    private final Broadcast broadcast = new Broadcast();
    private final List<EmbeddedChannel> channels =
            Stream.generate(EmbeddedChannel::new).limit(CONNECTIONS).toList();
    private int readings;

    @BeforeEach
    void connect() {
        var first = publish("SOLD_OUT", 100);
        var address = InetAddress.getLoopbackAddress();
        channels.forEach(
                it -> broadcast.add(new WebSocketConnection(it, address, null, _ -> {}), true));
        assertThat(framesOfTick(true)).hasSize(CONNECTIONS).containsOnly(first);
    }

    @Test
    void an_unchanged_state_is_not_sent_again() {
        publish("SOLD_OUT", 100);

        assertThat(framesOfTick(true)).isEmpty();
    }

    @Test
    void a_payment_of_another_customer_reaches_all_pages_slowly() {
        var paid = publish("SOLD_OUT", 99);

        for (int reached = 0; reached < CONNECTIONS; reached += Broadcast.FRAMES_PER_TICK) {
            assertThat(broadcast.isDelivered()).isFalse();
            assertThat(framesOfTick(true)).hasSize(Broadcast.FRAMES_PER_TICK).containsOnly(paid);
        }
        assertThat(broadcast.isDelivered()).isTrue();
    }

    @Test
    void a_new_status_does_not_wait_behind_the_counters() {
        publish("SOLD_OUT", 99);
        framesOfTick(true);

        var open = publish("OPEN", 98);

        assertThat(framesOfTick(true)).hasSize(CONNECTIONS).containsOnly(open);
        assertThat(framesOfTick(true)).isEmpty();
    }

    @Test
    void the_last_payment_is_urgent() {
        publish("SOLD_OUT", 0);

        assertThat(framesOfTick(true)).hasSize(CONNECTIONS);
    }

    @Test
    void an_urgent_change_is_slow_only_until_the_gateway_may_hurry() {
        publish("CLOSED", 100);

        assertThat(framesOfTick(false)).hasSize(Broadcast.FRAMES_PER_TICK);
        assertThat(framesOfTick(true)).hasSize(Broadcast.URGENT_FRAMES_PER_TICK);
    }

    private String publish(String status, int unpaid) {
        var frame =
                "{\"status\":\"%s\",\"unpaid\":%d,\"now\":\"%d\"}"
                        .formatted(status, unpaid, ++readings);
        broadcast.publish(frame);
        return frame;
    }

    private List<String> framesOfTick(boolean mayHurry) {
        broadcast.tick(mayHurry);
        List<String> frames = new ArrayList<>();
        for (var channel : channels) {
            while (channel.outboundMessages().poll() instanceof TextWebSocketFrame frame) {
                frames.add(frame.text());
            }
        }
        return frames;
    }
}
