package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.gateway.overload.AdmissionJob;
import com.winemall.gateway.overload.AdmissionQueue;
import com.winemall.gateway.overload.LoadMonitor;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import reactor.core.publisher.Mono;

/// These tests stop the control loop, and advance the queue themselves.
@GatewayTest
class WaitingRoomIT {

    private static final String PAGE = "/login";

    private final int port;
    private final AdmissionJob job;
    private final AdmissionQueue queue;
    private final LoadMonitor load;
    private final CompletableFuture<Void> entries = new CompletableFuture<>();

    WaitingRoomIT(
            @LocalServerPort int port, AdmissionJob job, AdmissionQueue queue, LoadMonitor load) {
        this.port = port;
        this.job = job;
        this.queue = queue;
        this.load = load;
    }

    @BeforeEach
    void exhaustCapacity() {
        job.stop();
        clearPlaces();
        while (queue.tryAdmit()) {
            // Takes all tokens.
        }
        var first = held(Client.of(port), "waiting-room=");
        queue.advance(Duration.ofSeconds(2), 0);
        assertThat(first.join().status()).isEqualTo(503);
    }

    @AfterEach
    void restoreCapacity() {
        entries.complete(null);
        job.stop();
        queue.advance(Duration.ofMinutes(1), 1_000);
        job.start();
    }

    @Test
    void the_room_sets_no_cookie_under_normal_load() {
        restoreCapacity();

        var page = Client.of(port).get(PAGE);

        assertThat(page.status()).isEqualTo(200);
        assertThat(page.header("Set-Cookie")).isEmpty();
    }

    @Test
    void the_waiting_page_is_counted_as_backpressure(@Autowired MeterRegistry meters) {
        var count = new RequestCount(meters, 503, true);
        long before = count.get();

        var page = Client.of(port).get(PAGE);

        assertThat(page.header("X-Backpressure")).isEqualTo("true");
        await().until(() -> count.get() > before);
    }

    @Test
    void a_new_visitor_gets_a_small_page_that_refreshes_itself() {
        var page = Client.of(port).get(PAGE + "?from=email", "Accept-Language", "en-GB");

        assertThat(page.status()).isEqualTo(503);
        assertThat(page.header("Refresh")).isEqualTo("1; url=/login?from=email");
        assertThat(page.header("Retry-After")).isEqualTo("1");
        assertThat(page.header("Cache-Control")).isEqualTo("no-store");
        assertThat(page.header("Set-Cookie")).startsWith("waiting-room=").contains("HttpOnly");
        assertThat(page.body())
                .contains("People ahead of you <strong>1</strong>", "<progress")
                .doesNotContain("<script", "/assets/")
                .hasSizeLessThan(1_500);
        assertThat(Client.of(port).get(PAGE + "?lang=ko").body()).contains("접속 대기 중입니다");
    }

    @ParameterizedTest
    @CsvSource({
        "SOLD_OUT, false, Unpaid bottles may",
        "SOLD_OUT, true, join the waitlist",
        "OPEN, true, </h1><label>"
    })
    void the_page_says_when_its_release_is_sold_out(
            String status, boolean hasWaitlist, String expected) {
        var page = "/sales/" + UUID.randomUUID();
        FakeBackends.ORDERS.script(
                "/api" + page,
                _ -> Mono.just(Map.of("status", status, "hasWaitlist", hasWaitlist)));
        Client.of(port).get("/api" + page, "Sec-Fetch-Site", "same-origin");

        var response = Client.of(port).get(page, "Accept-Language", "en");

        assertThat(response.body()).containsIgnoringWhitespaces(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, session=1, >Join the waitlist</button>",
        "3, 1, session=1, >2</button><button value=\"3\">3</button></fieldset>",
        "3, 2, session=1, /assets/storefront-",
        "1, 1, anonymous=1, /assets/storefront-"
    })
    void a_customer_who_is_admitted_after_the_release_has_sold_out_gets_only_its_waitlist(
            int limit, int minimum, String login, String expected) {
        var page = "/sales/" + UUID.randomUUID();
        var release =
                Map.of(
                        "status",
                        "SOLD_OUT",
                        "hasWaitlist",
                        true,
                        "perCustomer",
                        limit,
                        "minimumBottles",
                        minimum);
        FakeBackends.ORDERS.script("/api" + page, _ -> Mono.just(release));
        var visitor = Client.of(port);
        Client.of(port).get("/api" + page, "Sec-Fetch-Site", "same-origin");
        var cookies = cookieOf(visitor.get(page)) + "; " + login;

        admitOne();
        var admitted = visitor.get(page, "Cookie", cookies, "Accept-Language", "en");
        var reloaded = visitor.get(page, "Cookie", cookieOf(admitted) + "; " + login);

        assertThat(admitted.body()).contains(expected);
        assertThat(admitted.header("Cache-Control")).containsAnyOf("no-store", "private");
        assertThat(reloaded.body()).contains("/assets/storefront-");
    }

    @Test
    void the_control_loop_admits_a_held_request_with_a_private_document() {
        var visitor = Client.of(port);
        var response = held(visitor, cookieOf(visitor.get(PAGE)));

        job.start();

        assertThat(response.join().status()).isEqualTo(200);
        assertThat(response.join().header("Cache-Control")).isEqualTo("no-cache, private");
    }

    @Test
    void a_ticket_keeps_its_place_at_a_gateway_that_does_not_know_it() {
        var early = Client.of(port);
        var late = Client.of(port);
        var earlyTicket = cookieOf(early.get(PAGE));
        var lateTicket = cookieOf(late.get(PAGE));
        clearPlaces();
        var lateResponse = held(late, lateTicket);
        var earlyResponse = held(early, earlyTicket);

        admitOne();

        assertThat(earlyResponse.join().status()).isEqualTo(200);
        assertThat(lateResponse).isNotDone();
    }

    @Test
    void a_flood_from_one_address_gets_only_a_few_places() {
        var script = Client.of(port);

        var tickets = IntStream.range(0, 200).mapToObj(_ -> cookieOf(script.get(PAGE)));

        assertThat(tickets.anyMatch(String::isEmpty)).isTrue();
        assertThat(cookieOf(Client.of(port).get(PAGE))).startsWith("waiting-room=");
    }

    @Test
    void a_shared_or_forged_cookie_goes_to_the_back() {
        var owner = Client.of(port);
        var ticket = cookieOf(owner.get(PAGE));

        var shared = Client.of(port).get(PAGE, "Cookie", ticket);
        var forged = owner.get(PAGE, "Cookie", ticket.replace("waiting-room=A", "waiting-room=_"));
        var forgedToken = owner.get(PAGE, "Cookie", "access=forged");

        assertThat(shared.body()).contains("<strong>2</strong>");
        assertThat(forged.body()).contains("<strong>3</strong>");
        assertThat(forgedToken.body()).contains("<strong>4</strong>");
    }

    @Test
    void a_pass_and_its_replayed_ticket_share_a_limited_number_of_uses() {
        var visitor = Client.of(port);
        var ticket = cookieOf(visitor.get(PAGE));
        var pass = passFor(visitor, ticket);

        assertThat(admittedOf(10, visitor, pass)).isEqualTo(10);
        assertThat(admittedOf(12, visitor, ticket)).isEqualTo(10);
        assertThat(admittedOf(1, visitor, pass)).isZero();
    }

    @Test
    void an_access_token_skips_the_queue_a_limited_number_of_times() {
        var cookie = "access=" + Tokens.of(Client.newCustomer());

        assertThat(admittedOf(22, Client.of(port), cookie)).isEqualTo(20);
    }

    @Test
    void the_catalogue_is_shed_for_a_ticket_but_not_for_a_pass() {
        var visitor = Client.of(port);
        var ticket = cookieOf(visitor.get(PAGE));
        var pass = passFor(visitor, ticket);
        for (int i = 0; i < 6_000; i++) {
            var address = InetAddress.ofLiteral("10.0.0." + i % 250);
            load.countEntry(new com.winemall.gateway.client.Client(null, address), entries);
        }

        assertThat(visitor.get("/api/products", "Cookie", ticket).status()).isEqualTo(503);
        assertThat(visitor.get("/api/products", "Cookie", pass).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/basket", "/pay/1", "/orders/1", "/console", "/login?then=%2Fconsole"})
    void buyers_and_staff_never_wait(String path) {
        assertThat(Client.of(port).get(path).status()).isEqualTo(200);
    }

    private CompletableFuture<Client.Response> held(Client visitor, String cookie) {
        int before = queue.held();
        var response =
                CompletableFuture.supplyAsync(
                        () -> visitor.get(PAGE, "Cookie", cookie), Thread::startVirtualThread);
        await().atMost(TestWebSocket.TIMEOUT).until(() -> queue.held() > before);
        return response;
    }

    private String passFor(Client visitor, String ticket) {
        var response = held(visitor, ticket);
        admitOne();
        return cookieOf(response.join());
    }

    private void admitOne() {
        queue.advance(Duration.ofSeconds(1), 1);
        queue.advance(Duration.ZERO, 0);
    }

    private void clearPlaces() {
        queue.advance(Duration.ofMinutes(1), 0);
    }

    private static long admittedOf(int requests, Client visitor, String cookie) {
        return IntStream.range(0, requests)
                .filter(_ -> visitor.get(PAGE, "Cookie", cookie).status() == 200)
                .count();
    }

    private static String cookieOf(Client.Response response) {
        return response.header("Set-Cookie").split(";", 2)[0];
    }
}
