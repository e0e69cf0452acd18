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
    private final List<OpenPage> pages = new ArrayList<>();

    WebSocketIT(
            @LocalServerPort int port,
            MeterRegistry meters,
            @Qualifier("pageConnectionRegistry") Lifecycle connections) {
        this.port = port;
        this.meters = meters;
        this.connections = connections;
    }

    @BeforeEach
    void awaitFeed() {
        await().atMost(OpenPage.TIMEOUT)
                .until(() -> meters.get("winemall.live.feed.connected").gauge().value() == 1);
    }

    @AfterEach
    void goOn() {
        pages.forEach(OpenPage::close);
        FakeBackends.ORDERS.forgetScripts();
        FakeBackends.ORDERS.start();
    }

    // Authentication and limits.

    @Test
    void invalid_tokens_are_refused() {
        assertThat(status(Tokens.expired())).isEqualTo(401);
        assertThat(status(Tokens.foreign())).isEqualTo(401);
        assertThat(status("not-a-token")).isEqualTo(401);
        assertThat(OpenPage.status(() -> OpenPage.ofVisitor(port, "/api/orders/live")))
                .isEqualTo(401);
    }

    @Test
    void other_origins_are_refused() {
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

        var refusal = OpenPage.refusal(() -> OpenPage.ofUser(port, token)).orElseThrow();
        last.close();

        assertThat(refusal.statusCode()).isEqualTo(429);
        assertThat(refusal.headers().firstValue("Retry-After")).isPresent();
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
        var page = keep(OpenPage.ofUser(port, Tokens.until(expiry, customer))).watching();

        TestClock.RUNNING.advanceTo(expiry);

        assertThat(page.closed()).isEqualTo(4401);
    }

    @Test
    void a_connection_ends_when_its_token_is_revoked() {
        var page = open();
        var other = keep(OpenPage.ofUser(port, Tokens.of(Client.newCustomer())));

        FakeBackends.USERS.revoke(customer);

        assertThat(page.closed()).isEqualTo(4401);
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
        var stranger = keep(OpenPage.ofUser(port, Tokens.of(Client.newCustomer())));
        var one = open().watching();
        var other = open().watching();

        FEED.send(customer, order("NOTPAYED"));

        assertThat(one.protocol()).isEqualTo("bearer");
        assertThat(one.await("order")).isEqualTo(other.await("order"));
        assertThat(stranger.watching().frames("order")).isEmpty();
    }

    @Test
    void an_older_state_is_not_sent_after_a_newer_one() {
        var page = open();

        FEED.send(customer, 2, order("NOTPAYED"));
        FEED.send(customer, 1, order("PENDING"));
        FEED.send(customer, 2, order("NOTPAYED"));
        FEED.send(customer, 3, order("PAYING"));

        page.await("order", frame -> frame.path("status").asString().equals("PAYING"));
        assertThat(page.frames("order"))
                .extracting(it -> it.path("status").asString())
                .containsExactly("NOTPAYED", "PAYING");
    }

    @Test
    void the_feed_ends_for_a_customer_whose_last_page_has_closed() {
        var one = open().watching();
        var other = open().watching();

        one.sayGoodbye();
        assertThat(one.closed()).isEqualTo(WebSocket.NORMAL_CLOSURE);
        FEED.send(customer, order("NOTPAYED"));
        other.await("order");
        other.close();

        await().until(() -> !FEED.has(customer));
    }

    @Test
    void pages_stay_connected_while_order_service_is_away_and_learn_that_they_missed_changes() {
        var page = open().watching();
        var olderClient = open();

        FakeBackends.ORDERS.stop();
        await().until(() -> !FEED.has(customer));
        FakeBackends.ORDERS.start();

        page.await("resync");
        assertThat(olderClient.closed()).isEqualTo(1001);
        await().until(() -> FEED.has(customer));
        FEED.send(customer, order("NOTPAYED"));
        page.await("order");
    }

    @Test
    void pages_are_told_to_reconnect_when_the_gateway_stops() {
        var page = open();

        connections.stop();
        int code = page.closed();
        connections.start();

        assertThat(code).isEqualTo(1001);
    }

    /// The JDK's client stops reading at the first close frame, so this test uses a socket.
    @Test
    void the_reply_to_a_close_frame_is_not_answered_with_a_second_one() throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) OpenPage.TIMEOUT.toMillis());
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
            var answer = new StringBuilder();
            while (!answer.toString().endsWith("\r\n\r\n")) {
                answer.append((char) in.readUnsignedByte());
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
        long began = System.nanoTime();
        var crowd = Stream.generate(() -> visitor().watching(release)).limit(30).toList();
        crowd.forEach(page -> page.await("resource"));
        int before = reads.get();
        await().until(() -> reads.get() > before);

        remaining.set(59);

        for (var page : crowd) {
            page.await("resource", frame -> frame.at("/body/remaining").asInt() == 59);
            assertThat(page.frames("resource"))
                    .hasSize(2)
                    .allMatch(it -> it.path("path").asString().equals(release));
        }
        assertThat(reads)
                .hasValueLessThanOrEqualTo(
                        1 + (int) Duration.ofNanos(System.nanoTime() - began).toSeconds());
    }

    @Test
    void a_page_can_watch_only_what_is_shared_with_it() {
        var page = visitor().watching("/api/orders", "/api/stores", release + "/entries", release);
        var user = open().watching("/api/stores");

        user.await("resource");
        page.await("resource");

        assertThat(page.frames("resource"))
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

        await().atMost(OpenPage.TIMEOUT).until(() -> closed("SLOW") == before + 1);

        int seen = state.get();
        reader.await("resource", frame -> frame.at("/body/state").asInt() > seen);
    }

    @Test
    void other_frames_are_ignored_but_too_many_end_the_connection() {
        var page = open();
        page.say("hello?");
        page.say("{\"type\":[]}");
        page.watching();

        IntStream.range(0, 48).forEach(i -> page.say("and " + i));

        assertThat(page.closed()).isEqualTo(1008);
    }

    @Test
    void pings_count_as_frames() {
        var page = visitor();

        IntStream.range(0, 51).forEach(_ -> page.ping());

        assertThat(page.closed()).isEqualTo(1008);
    }

    @Test
    void a_large_frame_ends_the_connection() {
        var page = open();

        page.say("x".repeat(2_049));

        assertThat(page.closed()).isEqualTo(1009);
    }

    private OpenPage open() {
        var page = keep(OpenPage.ofUser(port, token));
        await().atMost(OpenPage.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> FEED.has(customer));
        return page;
    }

    private OpenPage visitor() {
        return keep(OpenPage.ofVisitor(port, "/api/live"));
    }

    private OpenPage keep(OpenPage page) {
        pages.add(page);
        return page;
    }

    private int status(String shown, String... headers) {
        return OpenPage.status(() -> OpenPage.ofUser(port, shown, headers));
    }

    private static Map<String, Object> order(String status) {
        return Map.of("type", "order", "id", "1", "status", status);
    }

    private double closed(String reason) {
        return meters.get("winemall.live.closed").tag("reason", reason).counter().count();
    }
}
