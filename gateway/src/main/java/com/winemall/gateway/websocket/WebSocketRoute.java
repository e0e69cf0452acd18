package com.winemall.gateway.websocket;

import com.winemall.gateway.access.DirectRouteAuthenticator;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.overload.PageLoadTracker;
import com.winemall.gateway.server.DirectRoute;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.NettyExchange;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.server.WebsocketServerSpec;
import reactor.netty.http.websocket.WebsocketInbound;

/// Accepts WebSockets. Each connection then belongs to [WebSocketConnectionRegistry], and
/// [WebSocketFrameHandler] reads its frames.
@Component
class WebSocketRoute implements DirectRoute {

    private static final String FOR_USERS = "/api/orders/live";
    private static final String FOR_ALL = "/api/live";

    /// An entry for twelve wines takes a little more than half of this.
    private static final int FRAME_BYTES_MAX = 2048;

    private static final String BEARER = "bearer";

    private final DirectRouteAuthenticator authentication;
    private final WebSocketConnectionRegistry registry;
    private final WebSocketFrameHandler frameHandler;
    private final ConnectionSettings settings;
    private final PageLoadTracker pageLoads;

    WebSocketRoute(
            DirectRouteAuthenticator authentication,
            WebSocketConnectionRegistry registry,
            WebSocketFrameHandler frameHandler,
            PageLoadTracker pageLoads,
            ConnectionSettings settings) {
        this.pageLoads = pageLoads;
        this.authentication = authentication;
        this.registry = registry;
        this.frameHandler = frameHandler;
        this.settings = settings;
    }

    @Override
    public String name() {
        return FOR_USERS;
    }

    @Override
    public boolean matches(HttpMethod method, String path) {
        return path.equals(FOR_USERS) || path.equals(FOR_ALL);
    }

    @Override
    public boolean hasWebSocket() {
        return true;
    }

    @Override
    public Mono<Void> handle(NettyExchange exchange) {
        pageLoads.finish(new Client(null, exchange.address()));
        return authentication.admit(
                exchange, exchange.path().equals(FOR_ALL), token -> connect(exchange, token));
    }

    private Mono<Void> connect(NettyExchange exchange, @Nullable Jwt token) {
        var headers = exchange.headers();
        if (!exchange.method().equals(HttpMethod.GET)
                || !"websocket".equalsIgnoreCase(headers.getUpgrade())
                || !headers.containsHeader("Sec-WebSocket-Key")) {
            return exchange.reject(
                    GatewayProblem.INVALID_REQUEST, "The WebSocket handshake is invalid");
        }
        if (token != null && registry.hasExpired(token)) {
            return exchange.reject(GatewayProblem.UNAUTHENTICATED, "The access token has expired");
        }
        if (!registry.hasCapacity(token)) {
            return exchange.overloaded();
        }
        var client = new Client(token == null ? null : token.getSubject(), exchange.address());
        return registry.hasTooMany(client)
                ? exchange.tooManyRequests(settings.heartbeat())
                : accept(exchange, token);
    }

    /// Frames are not compressed, because compression saves little on short frames and needs 90 kB
    /// of memory for each connection.
    private Mono<Void> accept(NettyExchange exchange, @Nullable Jwt token) {
        var address = exchange.address();
        var spec =
                WebsocketServerSpec.builder()
                        .handlePing(true)
                        .maxFramePayloadLength(FRAME_BYTES_MAX);
        var offered = exchange.headers().getFirst("Sec-WebSocket-Protocol");
        if (offered != null && offered.startsWith(BEARER)) {
            spec.protocols(BEARER);
        }
        return exchange.upgrade(spec.build(), in -> serve(in, address, token));
    }

    private Mono<Void> serve(WebsocketInbound in, InetAddress address, @Nullable Jwt token) {
        var channel = ((Connection) in).channel();
        // Coalesce the replies to one `watch` into one packet.
        channel.pipeline().addFirst(new FlushConsolidationHandler());
        var connection = registry.add(channel, address, token);
        return in.aggregateFrames(FRAME_BYTES_MAX)
                .receiveFrames()
                .doOnNext(frame -> {
                    if (!connection.received()) {
                        return;
                    }
                    // Pongs are sent here, so that the connection's limits apply to pings, too.
                    if (frame instanceof PingWebSocketFrame) {
                        connection.write(new PongWebSocketFrame(frame.content().copy()));
                    } else if (frame instanceof TextWebSocketFrame text) {
                        frameHandler.handle(connection, text.text());
                    }
                })
                .then();
    }
}
