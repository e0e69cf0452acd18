package com.winemall.order.live;

import static org.awaitility.Awaitility.await;

import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.TestTokens;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A gateway at which one customer has a page open.
public final class GatewayFeed implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final HttpClient BROWSER = HttpClient.newHttpClient();
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final List<JsonNode> frames = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Integer> closed = new CompletableFuture<>();
    private final WebSocket socket;

    private GatewayFeed(int port) {
        var address = URI.create("ws://127.0.0.1:" + port + "/live-feed");
        this.socket =
                BROWSER.newWebSocketBuilder()
                        .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                        .buildAsync(address, new FrameCollector())
                        .join();
    }

    public static GatewayFeed at(int port, String token) {
        var feed = new GatewayFeed(port);
        feed.send("subscribe", token);
        return feed;
    }

    public List<JsonNode> frames() {
        return List.copyOf(frames);
    }

    /// All statuses received for an order or a campaign.
    List<String> statuses(String type, Object id) {
        return frames.stream()
                .filter(frame -> frame.get("type").asString().equals(type))
                .filter(frame -> frame.get("id").asString().equals(id.toString()))
                .map(frame -> frame.get("status").asString())
                .toList();
    }

    JsonNode awaitFrame(Predicate<JsonNode> requested) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> frames.stream().anyMatch(requested));
        return frames.stream().filter(requested).findFirst().orElseThrow();
    }

    public JsonNode awaitFrame(String type, Object id, String status) {
        return awaitFrame(frame ->
                frame.get("type").asString().equals(type)
                        && frame.get("id").asString().equals(id.toString())
                        && frame.get("status").asString().equals(status));
    }

    /// Sends one message with a request for each value.
    void send(String request, String... values) {
        var lines = Stream.of(values).map(it -> JSON.writeValueAsString(Map.of(request, it)));
        socket.sendText(lines.collect(Collectors.joining("\n")), true).join();
    }

    /// The code it was closed with; 1006 without a close frame.
    int closed() throws Exception {
        return closed.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    boolean isOpen() {
        return !closed.isDone();
    }

    @Override
    public void close() {
        socket.abort();
    }

    private final class FrameCollector implements WebSocket.Listener {

        private final Map<String, Long> versions = new HashMap<>();
        private final StringBuilder text = new StringBuilder();

        /// Drops what is not newer than the last update about the same thing, as a gateway does.
        private void take(JsonNode update) {
            var subject = update.path("subject").asString();
            if (update.path("version").asLong() > versions.getOrDefault(subject, -1L)) {
                versions.put(subject, update.path("version").asLong());
                update.path("frames").forEach(frame -> frames.add(JSON.readTree(frame.asString())));
            }
        }

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                JSON.readTree(text.toString()).forEach(this::take);
                text.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            closed.complete(code);
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            closed.complete(1006);
        }
    }
}
