package com.winemall.gateway.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.routing.LoadBalancer;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import com.winemall.settings.installation.ServiceKeys;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.WebsocketClientSpec;
import reactor.netty.http.websocket.WebsocketInbound;
import tools.jackson.databind.json.JsonMapper;

/// Multiplexes live updates for all connected customers over one connection to order-service. Any
/// instance will do, because each sees the others' changes.
@Component
class OrderFeedClient {

    private static final Logger log = LoggerFactory.getLogger(OrderFeedClient.class);

    private static final Upstream ORDER_SERVICE =
            new Upstream(UpstreamService.ORDER_SERVICE, TimeoutProfile.LIVE);
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(500);

    /// order-service sends a heartbeat every five seconds, so this much silence means a dead
    /// connection.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    private static final int MESSAGE_BYTES_MAX = 8 * 1024 * 1024;

    private final LoadBalancer loadBalancer;
    private final HttpClient http;
    private final JsonMapper json;
    private volatile @Nullable FeedRequestWriter requests;
    private Disposable running = Disposables.disposed();

    OrderFeedClient(
            LoadBalancer loadBalancer,
            HttpClient http,
            ServiceKeys keys,
            JsonMapper json,
            MeterRegistry meters) {
        this.loadBalancer = loadBalancer;
        this.http = http.headers(sent -> sent.set(ServiceKeys.HEADER, keys.sent()));
        this.json = json;
        Gauge.builder("winemall.live.feed.connected", () -> requests == null ? 0 : 1)
                .description("Whether this gateway gets the changes of orders from order-service")
                .register(meters);
    }

    /// The methods of a listener are called on an event loop.
    interface Listener {

        /// Called when the feed has a new connection, which has no subscriptions yet. Changes that
        /// happened while the feed was disconnected are lost.
        void connected();

        void changed(Update update);
    }

    /// @param subject the id of an order, a sale or a campaign
    /// @param version the subject's version, which increases with each change
    /// @param frames the JSON frames for the customer's connections
    record Update(String customerId, String subject, long version, List<String> frames) {}

    /// Subscribes to the customer's current orders and their updates, until the token expires. Does
    /// nothing while disconnected.
    void subscribe(Jwt token) {
        send(Map.of("subscribe", token.getTokenValue()));
    }

    void unsubscribe(String customer) {
        send(Map.of("unsubscribe", customer));
    }

    private void send(Map<String, String> request) {
        var open = requests;
        if (open != null) {
            open.add(json.writeValueAsString(request));
        }
    }

    /// Connects in the background, and reconnects automatically.
    void start(Listener listener) {
        running =
                Mono.defer(() -> loadBalancer.call(ORDER_SERVICE, this::connect))
                        .flatMap(connection -> receive(connection, listener))
                        .doOnError(e ->
                                log.atDebug()
                                        .setCause(e)
                                        .log("live feed unavailable; reconnecting"))
                        .onErrorComplete()
                        .then(Mono.delay(RECONNECT_DELAY))
                        .repeat()
                        .subscribe();
    }

    void stop() {
        running.dispose();
    }

    private Mono<? extends Connection> connect(URI address) {
        return http.websocket(
                        WebsocketClientSpec.builder()
                                .maxFramePayloadLength(MESSAGE_BYTES_MAX)
                                .build())
                .uri(address + "/live-feed")
                .connect()
                .timeout(TimeoutProfile.LIVE.timeout());
    }

    private Mono<Void> receive(Connection connection, Listener listener) {
        log.info("live feed connected");
        var opened = new FeedRequestWriter(connection.channel());
        requests = opened;
        listener.connected();
        opened.flush();
        return ((WebsocketInbound) connection)
                .aggregateFrames(MESSAGE_BYTES_MAX)
                .receive()
                .asString(UTF_8)
                .timeout(READ_TIMEOUT)
                .doOnNext(message ->
                        List.of(json.readValue(message, Update[].class)).forEach(listener::changed))
                .doOnError(e ->
                        log.atWarn()
                                .addKeyValue("reason", e.toString())
                                .log("live feed connection lost; reconnecting"))
                .doOnComplete(() -> log.info("live feed closed; reconnecting"))
                .doFinally(_ -> {
                    requests = null;
                    connection.dispose();
                })
                .then();
    }
}
