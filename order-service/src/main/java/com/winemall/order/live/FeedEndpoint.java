package com.winemall.order.live;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.web.Caller;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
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
/// A token that is verified here is cached. When a release opens and a crowd enters, the customer's
/// entry then does not have to wait for the verification.
@Configuration(proxyBeanMethods = false)
@EnableWebSocket
class FeedEndpoint extends TextWebSocketHandler implements WebSocketConfigurer {

    private static final Logger log = LoggerFactory.getLogger(FeedEndpoint.class);

    private static final String FEED = "feed";

    private final Feeds feeds;
    private final JwtDecoder tokens;
    private final JsonMapper json;

    FeedEndpoint(Feeds feeds, JwtDecoder tokens, JsonMapper json) {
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

    /// If the keys for verifying tokens cannot be fetched, the exception closes the connection. The
    /// gateway then reconnects, and subscribes all its customers again.
    @Override
    protected void handleTextMessage(WebSocketSession socket, TextMessage message) {
        var request = json.readValue(message.getPayload(), Request.class);
        if (request.unsubscribe() != null) {
            feedOf(socket).unsubscribe(request.unsubscribe());
        }
        if (request.subscribe() != null) {
            subscribe(feedOf(socket), request.subscribe());
        }
    }

    private void subscribe(Feed feed, String token) {
        try {
            var jwt = tokens.decode(token);
            feeds.subscribe(feed, Caller.of(jwt).id(), Objects.requireNonNull(jwt.getExpiresAt()));
        } catch (BadJwtException | IllegalArgumentException _) {
            log.info(
                    "subscription refused: the access token is expired, invalid or not a customer's");
        }
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
        feeds.remove(feedOf(socket));
    }

    private static Feed feedOf(WebSocketSession socket) {
        return (Feed) Objects.requireNonNull(socket.getAttributes().get(FEED));
    }

    /// @param subscribe the access token of a customer who has opened a page
    /// @param unsubscribe a customer whose last page at this gateway was closed
    private record Request(@Nullable String subscribe, @Nullable CustomerId unsubscribe) {}
}
