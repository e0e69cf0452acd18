package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Accounts claim guest orders that are being paid, refunded or erased, while services are killed
/// (SIGKILL).
@Tag("nightly")
class GuestOrderKillIT {

    private static final int ORDERS_EACH = 8;
    private static final Map<String, ?> DELIVERY =
            Map.of(
                    "type",
                    "DELIVERY",
                    "address",
                    Map.of(
                            "recipient",
                            "Jane Roe",
                            "phone",
                            "010-0000-0000",
                            "postalCode",
                            "04524",
                            "line1",
                            "7 Vine Road"));

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private enum Race {
        PAYMENT,
        REFUND,
        ERASURE
    }

    private record Purchase(
            Race race,
            CustomerFactory.Login owner,
            String guestToken,
            String guestId,
            String orderId) {

        String path() {
            return "/api/orders/" + orderId;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-service", "order-orchestrator", "notification-service"})
    void each_order_ends_with_one_owner_and_one_confirmation(String victim) {
        var wine = new OfferClient(MALL.client(), MALL.admin()).wine("For guests", 1_000);
        var owners = MALL.customers().withLogins(ORDERS_EACH * Race.values().length, 0);
        var purchases =
                IntStream.range(0, owners.size())
                        .mapToObj(i ->
                                purchase(
                                        Race.values()[i % Race.values().length],
                                        owners.get(i),
                                        wine))
                        .toList();

        var early = start(purchases.subList(0, purchases.size() / 2));
        CompletableFuture.anyOf(early.toArray(CompletableFuture[]::new)).join();
        MALL.component(victim).kill();
        var late = start(purchases.subList(purchases.size() / 2, purchases.size()));
        MALL.reopen();
        Stream.concat(early.stream(), late.stream()).forEach(CompletableFuture::join);

        purchases.forEach(purchase -> eventually().untilAsserted(() -> assertConsistent(purchase)));
        MALL.assertAuditHolds();
    }

    private Purchase purchase(Race race, CustomerFactory.Login owner, String wine) {
        var token =
                client().openSession(
                                "/api/session/guest",
                                Map.of("email", owner.email(), "name", "Jane Roe", "locale", "en"));
        var body =
                Map.of(
                        "lines",
                        List.of(Map.of("productId", wine, "quantity", 2)),
                        "fulfilment",
                        DELIVERY);
        var order =
                client().post("/api/orders", token, body, Map.of("Prefer", "wait=30")).expect(202);
        var guest = client().get("/api/users/me", token).body().get("id").asString();
        var purchase = new Purchase(race, owner, token, guest, order.body().get("id").asString());
        if (race != Race.PAYMENT) {
            pay(purchase);
            eventually().until(() -> statusOf(purchase).equals("PREPARING"));
        }
        return purchase;
    }

    private List<CompletableFuture<Void>> start(List<Purchase> purchases) {
        return purchases.stream()
                .flatMap(purchase ->
                        Stream.<Runnable>of(() -> claim(purchase), () -> race(purchase)))
                .map(step -> CompletableFuture.runAsync(step, threads))
                .toList();
    }

    /// An erased guest's order is no longer offered.
    private void claim(Purchase purchase) {
        var path = "/api/guest-orders/" + purchase.orderId() + "/claim";
        var response =
                untilAnswered(() -> client().post(path, purchase.owner().accessToken(), Map.of()));
        response.expect(200, purchase.race() == Race.ERASURE ? 404 : 200);
    }

    private void race(Purchase purchase) {
        switch (purchase.race()) {
            case PAYMENT -> pay(purchase);
            case REFUND ->
                    untilAnswered(() ->
                                    client().post(
                                                    purchase.path() + "/cancellation",
                                                    MALL.admin(),
                                                    Map.of("reason", "Broken")))
                            .expect(202);
            case ERASURE ->
                    untilAnswered(() ->
                                    client().post(
                                                    "/api/users/" + purchase.guestId() + "/erasure",
                                                    MALL.admin(),
                                                    Map.of()))
                            .expect(204, 404);
        }
    }

    /// The owner pays if the guest has lost the order first.
    private void pay(Purchase purchase) {
        var response =
                untilAnswered(() -> client().pay(purchase.path(), purchase.guestToken(), "tok_ok"));
        if (response.status() == 404) {
            untilAnswered(
                    () -> client().pay(purchase.path(), purchase.owner().accessToken(), "tok_ok"));
        }
    }

    private void assertConsistent(Purchase purchase) {
        var owner = purchase.owner().accessToken();
        var order = client().get(purchase.path(), MALL.admin()).expect(200).body();
        boolean isClaimed = !order.get("customerId").asString().equals(purchase.guestId());
        assertThat(isClaimed || purchase.race() == Race.ERASURE).isTrue();
        assertThat(statusOf(purchase))
                .isEqualTo(purchase.race() == Race.REFUND ? "CANCELLED" : "PREPARING");
        assertThat(order.has("fulfilment")).isTrue();
        client().get(purchase.path() + "/timeline", owner).expect(isClaimed ? 200 : 404);
        if (purchase.race() != Race.ERASURE) {
            var emails =
                    client().get("/api/notifications/mine", owner)
                            .expect(200)
                            .body()
                            .findValuesAsString("kind");
            assertThat(emails).containsOnlyOnce("ORDER_PAID");
            assertThat(Collections.frequency(emails, "ORDER_REFUNDED"))
                    .isEqualTo(purchase.race() == Race.REFUND ? 1 : 0);
            assertThat(
                            client().get(
                                            "/api/notifications?customerId=" + purchase.guestId(),
                                            MALL.admin())
                                    .body()
                                    .get("content"))
                    .isEmpty();
        }
    }

    private static String statusOf(Purchase purchase) {
        return client().get(purchase.path(), MALL.admin())
                .expect(200)
                .body()
                .get("status")
                .asString();
    }

    private static MallResponse untilAnswered(Callable<MallResponse> request) {
        return eventually().until(request, response -> response.status() < 500);
    }

    private static MallClient client() {
        return MALL.client().withRetries();
    }
}
