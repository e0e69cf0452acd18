package com.winemall.order.live;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.web.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.handler.TextWebSocketHandler;
import tools.jackson.databind.json.JsonMapper;

/// The WebSocket endpoint on which a gateway gets its [Feed]. It cannot be reached from outside,
/// and the gateway gets the changes of only those customers whose access tokens it sends.
///
/// A token that is verified here is cached. When a release opens and traffic spikes, the customer's
/// entry then does not have to wait for the verification.
@Configuration(proxyBeanMethods = false)
@EnableWebSocket
class FeedEndpoint extends TextWebSocketHandler implements WebSocketConfigurer {

    private static final Logger log = LoggerFactory.getLogger(FeedEndpoint.class);

    private static final String FEED = "feed";
    private static final String RECEIVED = "received";
    private static final int MESSAGE_LENGTH_MAX = 64 * 1024;

    private final FeedRegistry feeds;
    private final JwtDecoder tokens;
    private final JsonMapper json;

    FeedEndpoint(FeedRegistry feeds, JwtDecoder tokens, JsonMapper json) {
        this.feeds = feeds;
        this.tokens = tokens;
        this.json = json;
    }

    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        registry.addHandler(this, "/live-feed").setAllowedOriginPatterns("*");
    }

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) {
        var feed = new Feed(socket, json);
        socket.getAttributes().put(FEED, feed);

        feeds.add(feed);
    }

    /// Messages are received in parts, because the web server would otherwise close the feed of all
    /// customers when one message is too long.
    @Override
    public boolean supportsPartialMessages() {
        return true;
    }

    @Override
    @SuppressWarnings("UnnecessaryStringBuilder") // later parts are appended to it
    protected void handleTextMessage(WebSocketSession socket, TextMessage part) {
        var received =
                (StringBuilder)
                        socket.getAttributes()
                                .computeIfAbsent(
                                        RECEIVED, _ -> new StringBuilder(MESSAGE_LENGTH_MAX));
        if (received.length() <= MESSAGE_LENGTH_MAX) {
            received.append(part.getPayload());
        }
        if (!part.isLast()) {
            return;
        }
        if (received.length() > MESSAGE_LENGTH_MAX) {
            log.warn("live feed message rejected: too long");
        } else {
            handleAll(feedOf(socket), received.toString());
        }
        received.setLength(0);
    }

    /// Each line of a message is a request. The state of all new subscribers is read together.
    private void handleAll(Feed feed, String message) {
        List<CustomerId> subscribed = new ArrayList<>();
        message.lines().forEach(line -> handleIsolated(feed, line, subscribed));
        feeds.sendCurrentState(subscribed);
    }

    /// A failed request does not affect the others. Only if the keys for verifying tokens cannot be
    /// fetched, which concerns all customers, does the exception close the connection. The gateway
    /// then reconnects, and subscribes all its customers again.
    private void handleIsolated(Feed feed, String text, List<CustomerId> subscribed) {
        try {
            handle(feed, json.readValue(text, Request.class), subscribed);
        } catch (BadJwtException _) {
            log.info("subscription rejected: the access token is expired or invalid");
        } catch (JwtException keysUnavailable) {
            throw keysUnavailable;
        } catch (RuntimeException e) {
            // The exception's message may quote the token.
            log.atWarn()
                    .addKeyValue("reason", e.getClass().getName())
                    .log("live feed request rejected");
        }
    }

    private void handle(Feed feed, Request request, List<CustomerId> subscribed) {
        if (request.unsubscribe() != null) {
            feed.unsubscribe(request.unsubscribe());
        }
        if (request.subscribe() != null) {
            var jwt = tokens.decode(request.subscribe());
            var caller = Caller.of(jwt);
            var until = Objects.requireNonNull(jwt.getExpiresAt());
            feed.subscribe(
                    caller.id(), new Feed.Subscription(until, caller.groups(), caller.name()));
            subscribed.add(caller.id());
        }
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
        feeds.remove(feedOf(socket));
    }

    private static Feed feedOf(WebSocketSession socket) {
        return (Feed) Objects.requireNonNull(socket.getAttributes().get(FEED));
    }

    /// @param subscribe the access token of a customer who has connected
    /// @param unsubscribe a customer whose last connection to this gateway was closed
    private record Request(@Nullable String subscribe, @Nullable CustomerId unsubscribe) {}
}
