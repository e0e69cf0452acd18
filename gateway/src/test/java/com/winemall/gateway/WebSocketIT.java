package com.winemall.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.gateway.access.Authenticator;
import com.winemall.gateway.access.Identity;
import com.winemall.test.TestClock;
import com.winemall.tokens.TokenDecoder;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.Lifecycle;
import reactor.core.publisher.Mono;

@GatewayTest
class WebSocketIT {

    private static final FakeFeed FEED = FakeBackends.ORDERS.feed();

    /// As a client sends it, with a mask.
    private static final byte[] EMPTY_CLOSE_FRAME = HexFormat.of().parseHex("888001020304");

    private final int port;
    private final MeterRegistry meters;
    private final Lifecycle connections;
    private final String customer = Client.newCustomer();
    private final String token = Tokens.of(customer);
    private final String release = "/api/sales/" + UUID.randomUUID();
    private final List<TestWebSocket> sockets = new ArrayList<>();

    WebSocketIT(
            @LocalServerPort int port,
            MeterRegistry meters,
            @Qualifier("webSocketConnectionRegistry") Lifecycle connections) {
        this.port = port;
        this.meters = meters;
        this.connections = connections;
    }

    @BeforeEach
    void awaitFeed() {
        await().atMost(TestWebSocket.TIMEOUT)
                .until(() -> meters.get("winemall.live.feed.connected").gauge().value() == 1);
    }

    @AfterEach
    void cleanUp() {
        sockets.forEach(TestWebSocket::close);
        FakeBackends.ORDERS.clearScripts();
        FakeBackends.ORDERS.start();
    }

    // Authentication and limits.

    @Test
    void invalid_tokens_are_rejected() {
        assertThat(status(Tokens.expired())).isEqualTo(401);
        assertThat(status(Tokens.foreign())).isEqualTo(401);
        assertThat(status("not-a-token")).isEqualTo(401);
        assertThat(TestWebSocket.status(() -> TestWebSocket.ofVisitor(port, "/api/orders/live")))
                .isEqualTo(401);
    }

    @Test
    void other_origins_are_rejected() {
        assertThat(status(token, "Origin", "https://evil.example")).isEqualTo(403);
        assertThat(status(token, "Origin", "https://shop.example")).isEqualTo(101);
        assertThat(status(token, "Origin", "http://127.0.0.1:" + port)).isEqualTo(101);
    }

    @Test
    void opening_many_websockets_is_limited() {
        assertThat(Stream.generate(() -> status(token)).limit(100)).contains(429);
    }

    @Test
    void the_connections_of_a_customer_are_limited() {
        var last = Stream.generate(this::open).limit(10).toList().getLast().watching();

        var rejection =
                TestWebSocket.rejection(() -> TestWebSocket.ofUser(port, token)).orElseThrow();
        last.close();

        assertThat(rejection.statusCode()).isEqualTo(429);
        assertThat(rejection.headers().firstValue("Retry-After")).isPresent();
        await().until(() -> status(token) == 101);
    }

    @Test
    void a_request_without_an_upgrade_is_invalid() {
        assertThat(Client.of(port).getAsCustomer("/api/orders/live").code())
                .isEqualTo("INVALID_REQUEST");
    }

    @Test
    void a_connection_ends_when_its_token_expires() {
        var expiry = TestClock.now().plusSeconds(60);
        var socket =
                register(TestWebSocket.ofUser(port, Tokens.until(expiry, customer))).watching();

        TestClock.RUNNING.advanceTo(expiry);

        assertThat(socket.closed()).isEqualTo(4401);
    }

    @Test
    void a_connection_ends_when_its_token_is_revoked() {
        var socket = open();
        var other = register(TestWebSocket.ofUser(port, Tokens.of(Client.newCustomer())));

        FakeBackends.USERS.revoke(customer);

        assertThat(socket.closed()).isEqualTo(4401);
        assertThat(status(token)).isEqualTo(401);
        assertThat(other.watching().isOpen()).isTrue();
    }

    /// A click can arrive in the second before its connection is closed.
    @Test
    void the_token_of_a_connection_is_checked_again_for_expiry_and_revocation(
            @Autowired Authenticator authenticator, @Autowired TokenDecoder decoder) {
        var expiry = TestClock.now().plusSeconds(30);
        var expiring = decoder.decode(Tokens.until(expiry, customer));
        var lasting = decoder.decode(token);
        var invalid = new Identity.InvalidToken();

        TestClock.RUNNING.advanceTo(expiry.plusSeconds(15));
        assertThat(authenticator.recheck(expiring).block()).isEqualTo(invalid);
        assertThat(authenticator.recheck(lasting).block()).isInstanceOf(Identity.Customer.class);

        FakeBackends.USERS.revoke(customer);
        await().until(() -> invalid.equals(authenticator.recheck(lasting).block()));
    }

    // Changes of orders.

    @Test
    void all_pages_of_a_customer_get_a_change_and_no_other_page_does() {
        var stranger = register(TestWebSocket.ofUser(port, Tokens.of(Client.newCustomer())));
        var one = open().watching();
        var other = open().watching();

        FEED.send(customer, order("NOTPAYED"));

        assertThat(one.protocol()).isEqualTo("bearer");
        assertThat(one.await("order")).isEqualTo(other.await("order"));
        assertThat(stranger.watching().frames("order")).isEmpty();
    }

    @Test
    void an_older_state_is_not_sent_after_a_newer_one() {
        var socket = open();

        FEED.send(customer, 2, order("NOTPAYED"));
        FEED.send(customer, 1, order("PENDING"));
        FEED.send(customer, 2, order("NOTPAYED"));
        FEED.send(customer, 3, order("PAYING"));

        socket.await("order", frame -> frame.path("status").asString().equals("PAYING"));
        assertThat(socket.frames("order"))
                .extracting(it -> it.path("status").asString())
                .containsExactly("NOTPAYED", "PAYING");
    }

    @Test
    void the_feed_ends_for_a_customer_whose_last_page_has_closed() {
        var one = open().watching();
        var other = open().watching();

        one.sendClose();
        assertThat(one.closed()).isEqualTo(WebSocket.NORMAL_CLOSURE);
        FEED.send(customer, order("NOTPAYED"));
        other.await("order");
        other.close();

        await().until(() -> !FEED.has(customer));
    }

    @Test
    void
            pages_stay_connected_while_order_service_is_down_and_are_notified_that_they_missed_changes() {
        var socket = open().watching();
        var olderClient = open();

        FakeBackends.ORDERS.stop();
        await().until(() -> !FEED.has(customer));
        FakeBackends.ORDERS.start();

        socket.await("resync");
        assertThat(olderClient.closed()).isEqualTo(1001);
        await().until(() -> FEED.has(customer));
        FEED.send(customer, order("NOTPAYED"));
        socket.await("order");
    }

    @Test
    void clients_are_notified_to_reconnect_when_the_gateway_stops() {
        var socket = open();

        connections.stop();
        int code = socket.closed();
        connections.start();

        assertThat(code).isEqualTo(1001);
    }

    /// The JDK's client stops reading at the first close frame, so this test uses a socket.
    @Test
    void the_reply_to_a_close_frame_triggers_no_second_one() throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TestWebSocket.TIMEOUT.toMillis());
            var in = new DataInputStream(socket.getInputStream());
            var handshake =
                    """
                    GET /api/live HTTP/1.1\r
                    Host: localhost\r
                    Connection: Upgrade\r
                    Upgrade: websocket\r
                    Sec-WebSocket-Version: 13\r
                    Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
                    \r
                    """;
            socket.getOutputStream().write(handshake.getBytes(US_ASCII));
            var response = new StringBuilder();
            while (!response.toString().endsWith("\r\n\r\n")) {
                response.append((char) in.readUnsignedByte());
            }

            connections.stop();
            int opcode = in.readUnsignedByte();
            connections.start();
            in.skipNBytes(in.readUnsignedByte());
            socket.getOutputStream().write(EMPTY_CLOSE_FRAME);

            assertThat(opcode).isEqualTo(Byte.toUnsignedInt(EMPTY_CLOSE_FRAME[0]));
            assertThat(in.readAllBytes()).isEmpty();
        }
    }

    // Watching.

    @Test
    void many_pages_get_each_state_of_a_release_and_cost_the_service_a_request_a_second() {
        var reads = new AtomicInteger();
        var remaining = new AtomicInteger(60);
        FakeBackends.ORDERS.script(
                release,
                _ ->
                        Mono.just(
                                Map.of(
                                        "remaining",
                                        remaining.get(),
                                        "now",
                                        "read " + reads.incrementAndGet())));
        long start = System.nanoTime();
        var visitors = Stream.generate(() -> visitor().watching(release)).limit(30).toList();
        visitors.forEach(socket -> socket.await("resource"));
        int before = reads.get();
        await().until(() -> reads.get() > before);

        remaining.set(59);

        for (var socket : visitors) {
            socket.await("resource", frame -> frame.at("/body/remaining").asInt() == 59);
            assertThat(socket.frames("resource"))
                    .hasSize(2)
                    .allMatch(it -> it.path("path").asString().equals(release));
        }
        assertThat(reads)
                .hasValueLessThanOrEqualTo(
                        1 + (int) Duration.ofNanos(System.nanoTime() - start).toSeconds());
    }

    @Test
    void a_page_can_watch_only_what_is_shared_with_it() {
        var socket =
                visitor().watching("/api/orders", "/api/stores", release + "/entries", release);
        var user = open().watching("/api/stores");

        user.await("resource");
        socket.await("resource");

        assertThat(socket.frames("resource"))
                .extracting(it -> it.path("path").asString())
                .containsOnly(release);
    }

    // Clients that misbehave.

    @Test
    void a_page_that_stops_reading_is_disconnected_and_delays_no_other() {
        var state = new AtomicInteger();
        FakeBackends.ORDERS.script(
                release, _ -> Mono.just(Map.of("state", state.incrementAndGet())));
        // Only the page that stops gets these frames, because they would overrun a reader on a busy
        // machine, too.
        var large = "/api/sales/" + UUID.randomUUID();
        FakeBackends.ORDERS.script(
                large,
                _ -> Mono.just(Map.of("padding", UUID.randomUUID() + "x".repeat(4_000_000))));
        double before = closed("SLOW");
        visitor().watching(release, large).stopReading();
        var reader = visitor().watching(release);

        await().atMost(TestWebSocket.TIMEOUT).until(() -> closed("SLOW") == before + 1);

        int seen = state.get();
        reader.await("resource", frame -> frame.at("/body/state").asInt() > seen);
    }

    @Test
    void other_frames_are_ignored_but_too_many_end_the_connection() {
        var socket = open();
        socket.send("hello?");
        socket.send("{\"type\":[]}");
        socket.watching();

        IntStream.range(0, 48).forEach(i -> socket.send("and " + i));

        assertThat(socket.closed()).isEqualTo(1008);
    }

    @Test
    void pings_count_as_frames() {
        var socket = visitor();

        IntStream.range(0, 51).forEach(_ -> socket.ping());

        assertThat(socket.closed()).isEqualTo(1008);
    }

    @Test
    void a_large_frame_ends_the_connection() {
        var socket = open();

        socket.send("x".repeat(2_049));

        assertThat(socket.closed()).isEqualTo(1009);
    }

    private TestWebSocket open() {
        var socket = register(TestWebSocket.ofUser(port, token));
        await().atMost(TestWebSocket.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> FEED.has(customer));
        return socket;
    }

    private TestWebSocket visitor() {
        return register(TestWebSocket.ofVisitor(port, "/api/live"));
    }

    private TestWebSocket register(TestWebSocket socket) {
        sockets.add(socket);
        return socket;
    }

    private int status(String shown, String... headers) {
        return TestWebSocket.status(() -> TestWebSocket.ofUser(port, shown, headers));
    }

    private static Map<String, Object> order(String status) {
        return Map.of("type", "order", "id", "1", "status", status);
    }

    private double closed(String reason) {
        return meters.get("winemall.live.closed").tag("reason", reason).counter().count();
    }
}
