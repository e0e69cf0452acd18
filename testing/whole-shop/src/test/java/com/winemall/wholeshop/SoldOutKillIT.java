package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Component;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Two gateways have their backlogs rejected in bulk (ADR 51), while the winners click again, a
/// bottle comes back, and order-service is killed.
@Tag("nightly")
class SoldOutKillIT {

    private static final int BOTTLES = 10;
    private static final int LOSERS = 700;

    /// Only about 250 entries with this body fit a batch, so a few hundred entries leave a backlog.
    private static final Map<String, Object> BODY =
            Map.of("quantity", 1, "padding", "x".repeat(2_800));

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private List<Component> gateways;
    private List<MallClient> clients;
    private String release;

    @BeforeEach
    void openRelease() {
        gateways = MALL.components().instances("gateway", 2);
        MALL.starter().start(gateways);
        clients = gateways.stream().map(it -> client(it.ports().getFirst()).withRetries()).toList();
        var offers = new OfferClient(MALL.client(), MALL.admin());
        release =
                "/api/sales/"
                        + offers.release("Sold out", offers.wine("Sold out", BOTTLES), BOTTLES);
    }

    @AfterEach
    void stopSecondGateway() {
        gateways.getLast().kill();
    }

    @Test
    void no_winner_gets_sold_out_and_a_returned_bottle_is_sold_once() throws IOException {
        var winners = MALL.customers().create(BOTTLES);
        var losers = MALL.customers().create(LOSERS);
        var orders = outcomes(click(winners));
        assertThat(orders).doesNotHaveDuplicates().doesNotContain("SOLD_OUT");
        // A gateway that has just started would need longer than a batch's timeout to queue a
        // burst.
        assertThat(outcomes(click(MALL.customers().create(LOSERS)))).containsOnly("SOLD_OUT");

        var first = burst(losers, winners);

        assertThat(outcomes(first.losers())).containsOnly("SOLD_OUT");
        assertThat(outcomes(first.winners())).isEqualTo(orders);
        assertThat(gateways)
                .allMatch(it -> metric(it, "winemall_entries_backlog_rejected_total") > 0);
        eventually().until(() -> historySize("SOLD_OUT") == 2 * LOSERS);

        eventually()
                .untilAsserted(() ->
                        MALL.client()
                                .post(
                                        "/api/orders/" + orders.getFirst() + "/cancellation",
                                        winners.getFirst().accessToken(),
                                        Map.of())
                                .expect(200, 202));
        var second = burst(losers, winners);
        CompletableFuture.anyOf(second.losers().toArray(CompletableFuture[]::new)).join();
        MALL.component("order-service").kill();
        MALL.reopen();

        assertThat(outcomes(second.winners())).isEqualTo(orders);
        var seen = new HashSet<>(outcomes(second.losers()));
        eventually()
                .until(() -> {
                    seen.addAll(outcomes(click(losers)));
                    return seen.size() > 1;
                });
        assertThat(seen).as("the rejection, and one new order").hasSize(2).contains("SOLD_OUT");
        assertThat(historySize("ADMITTED")).isEqualTo(BOTTLES + 1);
        MALL.assertAuditHolds();
    }

    /// Suspends order-service until all clicks are queued, with the winners at the end of the
    /// backlogs.
    private Burst burst(List<Customer> losers, List<Customer> winners) throws IOException {
        signalOrderService("-STOP");
        try {
            var ofLosers = click(losers);
            awaitQueued(LOSERS);
            var ofWinners = click(winners.reversed()).reversed();
            awaitQueued(LOSERS + BOTTLES);
            return new Burst(ofLosers, ofWinners);
        } finally {
            signalOrderService("-CONT");
        }
    }

    /// The customers alternate between the gateways. Each always sends the same idempotency key.
    private List<CompletableFuture<MallResponse>> click(List<Customer> customers) {
        return IntStream.range(0, customers.size())
                .mapToObj(i ->
                        CompletableFuture.supplyAsync(
                                () -> click(clients.get(i % 2), customers.get(i)), threads))
                .toList();
    }

    private MallResponse click(MallClient gateway, Customer customer) {
        return gateway.post(
                release + "/entries",
                customer.accessToken(),
                BODY,
                Map.of("Idempotency-Key", "click"));
    }

    /// Returns the order id or the problem code of each response.
    private static List<String> outcomes(List<CompletableFuture<MallResponse>> clicks) {
        return clicks.stream()
                .map(it -> it.join().expect(201, 409))
                .map(it -> it.body().get(it.status() == 201 ? "orderId" : "code").asString())
                .toList();
    }

    private int historySize(String outcome) {
        return MALL.client()
                .get(release + "/entries?outcome=" + outcome, MALL.admin())
                .expect(200)
                .body()
                .at("/page/totalElements")
                .asInt();
    }

    private void awaitQueued(int entries) {
        eventually()
                .until(() ->
                        gateways.stream()
                                        .mapToDouble(it -> metric(it, "winemall_entries_waiting"))
                                        .sum()
                                == entries);
    }

    private static double metric(Component gateway, String name) {
        return client(gateway.ports().get(1))
                .get("/actuator/prometheus", null)
                .body()
                .asString()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static void signalOrderService(String signal) throws IOException {
        for (var instance : MALL.components().instances("order-service", MallExtension.INSTANCES)) {
            new InstalledProgram(Path.of("/bin/sh"))
                    .run("-c", "kill " + signal + " " + instance.process().orElseThrow().pid());
        }
    }

    private static MallClient client(int port) {
        return new MallClient(URI.create("http://127.0.0.1:" + port));
    }

    private record Burst(
            List<CompletableFuture<MallResponse>> losers,
            List<CompletableFuture<MallResponse>> winners) {}
}
