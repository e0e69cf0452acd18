package com.winemall.gateway.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FeedRequestWriterTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final FeedRequestWriter requests = new FeedRequestWriter(channel);

    @Test
    void requests_go_at_once_until_they_exceed_the_threshold_and_then_together() {
        channel.freezeTime();
        IntStream.range(0, FeedRequestWriter.BATCHING_THRESHOLD)
                .forEach(_ -> requests.add("early"));
        requests.add("one");
        requests.add("two");
        assertThat(sent()).hasSize(FeedRequestWriter.BATCHING_THRESHOLD).containsOnly("early\n");

        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();

        assertThat(sent()).containsExactly("one\ntwo\n");
    }

    @Test
    void no_message_is_longer_than_order_service_reads() {
        IntStream.range(0, 200).forEach(_ -> requests.add("x".repeat(4_200)));

        requests.flush();

        assertThat(sent())
                .allMatch(it -> it.length() <= 64 * 1024)
                .flatMap(it -> it.lines().toList())
                .hasSize(200);
    }

    private List<String> sent() {
        channel.runPendingTasks();
        var texts =
                channel.outboundMessages().stream()
                        .map(it -> ((TextWebSocketFrame) it).text())
                        .toList();
        channel.releaseOutbound();
        return texts;
    }
}
