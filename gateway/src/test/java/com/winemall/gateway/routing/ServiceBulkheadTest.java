package com.winemall.gateway.routing;

import static com.winemall.gateway.routing.TimeoutProfile.EXPORT;
import static com.winemall.gateway.routing.TimeoutProfile.ORDINARY;
import static com.winemall.gateway.routing.TimeoutProfile.PAYMENT;
import static com.winemall.gateway.routing.UpstreamService.ORDER_SERVICE;
import static com.winemall.gateway.routing.UpstreamService.PRODUCT_SERVICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.QuotaFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class ServiceBulkheadTest {

    private static final Upstream ORDERS = new Upstream(ORDER_SERVICE, ORDINARY);

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final ServiceBulkhead serviceBulkhead =
            new ServiceBulkhead(
                    new RoutingSettings(null, Map.of(ORDINARY, 2, PAYMENT, 2), null),
                    new QuotaFactory(new QuotaFactory.Settings(true), meters),
                    meters);
    private int addresses;

    /// The responses to the requests that have reached a service, in the order in which they did.
    private final Map<String, CompletableFuture<String>> sent = new LinkedHashMap<>();

    @Test
    void the_requests_of_one_address_wait_for_each_other_and_let_other_addresses_pass() {
        Stream.of("a", "b", "c").forEach(name -> request(ORDERS, name, "203.0.113.7"));
        Stream.of("x", "y").forEach(name -> request(ORDERS, name));
        assertThat(sent.keySet()).containsExactly("a", "x");

        Stream.of("a", "x", "b").forEach(name -> sent.get(name).complete("done"));

        assertThat(sent.keySet()).containsExactly("a", "x", "y", "b", "c");
    }

    @Test
    void requests_beyond_the_limit_are_sent_in_their_order_as_others_end() {
        var first = request(ORDERS, "a");
        Stream.of("b", "c", "d", "e").forEach(name -> request(ORDERS, name));
        assertThat(sent.keySet()).containsExactly("a", "b");
        assertThat(meters.get("winemall.requests.waiting").gauge().value()).isEqualTo(3);

        sent.get("a").complete("done");
        sent.get("b").completeExceptionally(new IOException("connection reset"));

        assertThat(first).isCompletedWithValue("done");
        assertThat(sent.keySet()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void a_client_that_disconnects_releases_its_permit_or_its_place() {
        var served = request(ORDERS, "a");
        request(ORDERS, "b");
        var waiting = request(ORDERS, "c");
        request(ORDERS, "d");

        waiting.cancel(true);
        served.cancel(true);

        assertThat(sent.keySet()).containsExactly("a", "b", "d");
    }

    @Test
    void a_queue_holds_up_neither_other_services_nor_other_kinds_of_requests() {
        Stream.of("a", "b", "c").forEach(name -> request(ORDERS, name));

        request(new Upstream(PRODUCT_SERVICE, ORDINARY), "wine");
        request(new Upstream(ORDER_SERVICE, PAYMENT), "payment");
        Stream.of("x", "y", "z")
                .forEach(name -> request(new Upstream(ORDER_SERVICE, EXPORT), name));

        assertThat(sent.keySet()).containsExactly("a", "b", "wine", "payment", "x", "y", "z");
    }

    @Test
    void the_wait_for_a_permit_is_reported_as_queueing_delay() {
        Stream.of("a", "b", "c").forEach(name -> request(ORDERS, name));
        long queued = System.nanoTime();
        request(ORDERS, "d");
        var waited = Duration.ofNanos(System.nanoTime() - queued);

        sent.get("a").complete("done");

        assertThat(serviceBulkhead.queueingDelay()).isGreaterThanOrEqualTo(waited);
    }

    @Test
    void a_full_queue_rejects_at_once() {
        var accepted =
                IntStream.range(0, 5_002).mapToObj(i -> request(ORDERS, "request " + i)).toList();

        var rejected = request(ORDERS, "one too many");

        assertThat(rejected).isCompletedExceptionally();
        assertThat(accepted).noneMatch(CompletableFuture::isDone);
        assertThat(sent).hasSize(2);
        accepted.reversed().forEach(request -> request.cancel(true));
    }

    private CompletableFuture<String> request(Upstream upstream, String name) {
        return request(upstream, name, "2001:db8:%x::1".formatted(++addresses));
    }

    private CompletableFuture<String> request(Upstream upstream, String name, String address) {
        return serviceBulkhead
                .execute(
                        upstream,
                        new Client(null, InetAddress.ofLiteral(address)),
                        () ->
                                Mono.fromFuture(
                                        sent.computeIfAbsent(name, _ -> new CompletableFuture<>())))
                .toFuture();
    }
}
