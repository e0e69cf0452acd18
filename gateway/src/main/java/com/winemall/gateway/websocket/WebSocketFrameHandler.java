package com.winemall.gateway.websocket;

import com.winemall.gateway.batching.EntryResponse;
import com.winemall.gateway.batching.EntryService;
import java.time.Clock;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Handles inbound WebSocket frames, as described in `docs/reference/http-api.md`.
@Component
class WebSocketFrameHandler {

    private static final List<String> ENVELOPE = List.of("type", "id", "path", "key", "ticket");

    private final SubscriptionPublisher subscriptionPublisher;
    private final EntryService entries;
    private final JsonMapper json;
    private final Clock clock;

    WebSocketFrameHandler(
            SubscriptionPublisher subscriptionPublisher,
            EntryService entries,
            JsonMapper json,
            Clock clock) {
        this.subscriptionPublisher = subscriptionPublisher;
        this.entries = entries;
        this.json = json;
        this.clock = clock;
    }

    /// Handles the frames `watch` and `enter`. It ignores all others, which some clients send to
    /// keep their connection open.
    void handle(WebSocketConnection connection, String text) {
        JsonNode request;
        try {
            request = json.readTree(text);
        } catch (JacksonException _) {
            return;
        }
        var type = request.path("type").stringValue("");
        if (type.equals("watch")) {
            watch(connection, request);
        } else if (type.equals("enter")) {
            enter(connection, request);
        }
    }

    private void watch(WebSocketConnection connection, JsonNode request) {
        connection.send("{\"type\":\"watching\",\"now\":" + clock.millis() + "}");
        subscriptionPublisher.replace(
                connection,
                request.path("paths").valueStream().map(it -> it.stringValue("")).toList());
    }

    private void enter(WebSocketConnection connection, JsonNode request) {
        var token = connection.token();

        long id = request.path("id").longValue(0);
        var _ =
                entries.enter(
                                connection.source(),
                                token == null ? null : token.getTokenValue(),
                                request.path("path").stringValue(""),
                                bodyOf(request),
                                request.path("key").stringValue(null),
                                request.path("ticket").stringValue(null))
                        .thenAccept(response -> connection.send(responseFrame(id, response)));
    }

    /// The fields of the frame that stand for neither the path nor a header are the request's body.
    private byte[] bodyOf(JsonNode frame) {
        var body = json.createObjectNode();
        frame.forEachEntry((name, value) -> {
            if (!ENVELOPE.contains(name)) {
                body.set(name, value);
            }
        });
        return json.writeValueAsBytes(body);
    }

    /// Forwards the service's body without parsing it.
    private static String responseFrame(long id, EntryResponse response) {
        var retryAfter = response.headers().get(HttpHeaders.RETRY_AFTER);
        return "{\"type\":\"response\",\"id\":"
                + id
                + ",\"status\":"
                + response.status()
                + (retryAfter == null ? "" : ",\"retryAfter\":" + retryAfter)
                + (response.body().isEmpty() ? "" : ",\"body\":" + response.body())
                + "}";
    }
}
