package com.winemall.wholeshop;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.local.client.OfferClient.PRICE;
import static com.winemall.wholeshop.BuyingIT.assertHeading;
import static com.winemall.wholeshop.BuyingIT.click;
import static com.winemall.wholeshop.MallExtension.SHOP_URL;
import static com.winemall.wholeshop.MallExtension.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import com.winemall.browser.Chromium;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MallClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.node.ObjectNode;

/// What a shop has in progress at any moment. Each method begins something before an update, and
/// returns the rest of it, which is done and checked afterwards.
final class UnfinishedWork {

    /// The part of the work that follows the update.
    interface Continuation {
        void finish() throws Exception;
    }

    private static final int IMPORTED_WINES = 5_000;

    /// Longer than it takes to stop an instance.
    private static final Duration SOON = Duration.ofMinutes(1);

    private final ShopCalls shop;
    private final MallClient client;

    UnfinishedWork(ShopCalls shop) {
        this.shop = shop;
        this.client = shop.client();
    }

    Continuation unpaidOrders() {
        var wine = shop.offers().wine("Unpaid", 3);
        var customer = shop.newCustomer();
        var coupon = shop.offers().claim(shop.offers().campaign("Unpaid", 1), customer);
        var kept = shop.order(customer, wine, 1, Map.of());
        var cancelled = shop.order(customer, wine, 2, Map.of("promoCode", coupon));
        long discounted = shop.get(cancelled).get("total").asLong();
        return () -> {
            shop.pay(customer, kept);
            client.post(cancelled + "/cancellation", customer.accessToken(), Map.of()).expect(202);
            shop.await("/api/products/" + wine + "/stock", it -> it.get("available").asInt() == 2);

            var again = shop.order(customer, wine, 2, Map.of("promoCode", coupon));
            assertThat(shop.get(again).get("total").asLong()).isEqualTo(discounted);
        };
    }

    Continuation halfRefundedOrder() {
        var wine = shop.offers().wine("Half refunded", 2);
        var customer = shop.newCustomer();
        var order = shop.pay(customer, shop.order(customer, wine, 2, Map.of()));
        refundOneBottle(order, wine);
        return () -> {
            shop.post(order + "/cancellation", Map.of("reason", "Corked")).expect(202);

            shop.awaitRefunds(order, 2);
            assertThat(shop.get(order + "/refunds?all=true").valueStream())
                    .map(it -> it.get("amount").asLong())
                    .containsExactly(PRICE, PRICE);
            shop.awaitStock(wine, 2);
        };
    }

    private void refundOneBottle(String order, String wine) {
        var bottle = Map.of("productId", wine, "quantity", 1);
        var refund = Map.of("reason", "One too many", "restock", true, "lines", List.of(bottle));
        shop.post(order + "/refunds", refund).expect(201);
        shop.awaitRefunds(order, 1);
    }

    Continuation box() {
        var wine = shop.offers().wine("Boxed", 2);
        var customer = shop.newCustomer();
        var first = shop.order(customer, wine, 1, Map.of("fulfilment", ShopCalls.DELIVERY));
        shop.pay(customer, first);
        var added = shop.order(customer, wine, 1, Map.of());
        var box = Map.of("orderId", shop.get(first).get("id"));
        client.put(added + "/box", customer.accessToken(), box).expect(200);
        return () -> {
            shop.pay(customer, added);
            shop.ship(first);

            assertThat(shop.get(added).at("/shipment/trackingNumber").asString())
                    .isEqualTo(ShopCalls.TRACKING_NUMBER);
            assertThat(shop.get(added).get("total").asLong()).isEqualTo(PRICE);
        };
    }

    Continuation halfPaidTransfer() {
        offerTransfers();
        var wine = shop.offers().wine("Transferred", 1);
        var customer = shop.newCustomer();
        var order = shop.order(customer, wine, 1, Map.of("fulfilment", ShopCalls.DELIVERY));
        var chosen =
                client.put(
                        order + "/payment-method",
                        customer.accessToken(),
                        Map.of("method", "TRANSFER"));
        long total = chosen.expect(200).body().get("total").asLong();
        recordTransfer(order, total / 2);
        return () -> {
            recordTransfer(order, total - total / 2);

            shop.awaitStatus(order, "PREPARING");
            assertThat(shop.get(order).at("/offlinePayment/received").asLong()).isEqualTo(total);
            shop.awaitStock(wine, 0);
        };
    }

    private void offerTransfers() {
        var settings = shop.get("/api/settings").get("settings");
        var methods = (ObjectNode) settings.get("paymentMethods");
        var offered = methods.putArray("offered");
        Stream.of("PROVIDER", "TRANSFER")
                .forEach(method -> offered.addObject().put("method", method));
        methods.putObject("account")
                .put("bank", "Example Bank")
                .put("number", "000-000-000000")
                .put("holder", "WineMall");
        var change = Map.of("basedOn", settings.get("version"), "value", methods);
        client.put("/api/settings/payment-methods", shop.admin(), change).expect(200);
    }

    private void recordTransfer(String order, long amount) {
        var entry =
                Map.of(
                        "id",
                        UUID.randomUUID(),
                        "kind",
                        "RECEIVED",
                        "means",
                        "TRANSFER",
                        "amount",
                        amount,
                        "acceptDifference",
                        true);
        shop.post(order + "/money-entries", entry).expect(200);
    }

    Continuation releaseWithWaitlist() {
        var release = releaseOfOneBottle(Map.of("hasWaitlist", true));
        var winner = shop.newCustomer();
        var next = shop.newCustomer();
        var last = shop.newCustomer();
        var won = shop.orderOf(shop.enter(release, winner).expect(201));
        shop.enter(release, next).expect(202);
        shop.enter(release, last).expect(202);
        return () -> {
            var late = shop.enter(release, shop.newCustomer()).expect(202).body();
            assertThat(late.get("position").asInt()).isEqualTo(3);
            client.post(won + "/cancellation", winner.accessToken(), Map.of()).expect(202);

            shop.pay(next, shop.awaitAdmission(release, next));
            assertThat(shop.entryIn(release, last).body().get("position").asInt()).isEqualTo(1);
        };
    }

    /// A customer gets a bottle from the waitlist, and the time to pay for it ends after the
    /// update.
    Continuation runningDeadline() {
        var release =
                releaseOfOneBottle(Map.of("hasWaitlist", true, "paymentWindow", SOON.toString()));
        var winner = shop.newCustomer();
        var next = shop.newCustomer();
        var won = shop.orderOf(shop.enter(release, winner).expect(201));
        shop.enter(release, next).expect(202);
        client.post(won + "/cancellation", winner.accessToken(), Map.of()).expect(202);
        var unpaid = shop.awaitAdmission(release, next);
        return () -> {
            // The reason depends on how long the shop was stopped.
            shop.await(unpaid, it -> it.get("status").asString().matches("TIMEOUT|CANCELLED"));
            shop.await("/api/sales/" + release, it -> it.get("remaining").asInt() == 1);
        };
    }

    private String releaseOfOneBottle(Map<String, Object> terms) {
        return shop.offers().release("Release", shop.offers().wine("Released", 1), 1, terms);
    }

    Continuation ballotWithEntries() {
        var entriesUntil = Instant.now().plus(SOON).truncatedTo(ChronoUnit.SECONDS);
        var dates = Map.of("entriesUntil", entriesUntil, "drawAt", entriesUntil.plusSeconds(10));
        var wine = shop.offers().wine("Drawn", 2);
        var terms = Map.of("kind", "BALLOT", "ballot", dates);
        var ballot = shop.offers().plannedRelease("Ballot", wine, 2, Instant.now(), terms);
        shop.awaitStatus("/api/sales/" + ballot, "OPEN");
        var entrants = Stream.generate(shop::newCustomer).limit(5).toList();
        entrants.forEach(it -> shop.enter(ballot, it).expect(202));
        return () -> {
            shop.await(
                    "/api/sales/" + ballot,
                    it -> it.at("/ballot/stage").asString().equals("DRAWN"));

            var byWin =
                    entrants.stream()
                            .collect(
                                    partitioningBy(
                                            it -> shop.entryIn(ballot, it).body().has("orderId")));
            assertThat(byWin.get(true)).hasSize(2);
            byWin.get(true).forEach(it -> shop.pay(it, shop.awaitAdmission(ballot, it)));
            shop.awaitStock(wine, 0);
        };
    }

    /// A bare number in a name could be read as a vintage or a size.
    Continuation runningImport() {
        var list =
                IntStream.rangeClosed(1, IMPORTED_WINES)
                        .mapToObj("Lot A%dZ,Domaine Exemple,Red,France,39000,6\n"::formatted)
                        .collect(joining("", "Name,Producer,Type,Country,Price,Stock\n", ""));
        var jobs = "/api/products/imports/jobs";
        var job =
                client.upload(jobs, shop.admin(), "application/octet-stream", list.getBytes(UTF_8))
                        .expect(202)
                        .body();
        assertThat(job.get("waiting").asInt()).isPositive();
        assertThat(job.get("skipped").asInt()).isZero();
        var path = jobs + "/" + job.get("id").asString();
        return () -> {
            shop.awaitStatus(path, "DONE");
            assertThat(shop.get(path).get("created").asInt()).isEqualTo(IMPORTED_WINES);

            shop.post(path + "/reversal", Map.of()).expect(202);
            shop.awaitStatus(path, "UNDONE");
            assertThat(shop.get(path).get("undone").asInt()).isEqualTo(IMPORTED_WINES);
        };
    }

    Continuation login() {
        var user = new CustomerFactory(Ports.STANDARD, shop.admin()).withLogins(1, 1).getFirst();
        return () -> {
            client.post("/api/auth/refresh", null, Map.of("refreshToken", user.refreshToken()))
                    .expect(200);
            client.login(user.email(), user.password());
        };
    }

    Continuation apiKey() {
        var till = Map.of("name", "Till", "roles", List.of("CELLAR"));
        var key = shop.post("/api/keys", till).expect(201).body().get("key").asString();
        var wine = shop.offers().wine("At the POS", 2);
        return () -> {
            var sold = List.of(Map.of("productId", wine, "quantity", -1));
            var report = Map.of("kind", "DIFFERENCES", "reference", "receipt-1", "lines", sold);
            client.post("/api/products/stock-updates", key, report).expect(200);
            shop.awaitStock(wine, 1);
        };
    }

    /// The receiver rejects an event for as long as the condition holds.
    Continuation webhookThatFailsWhile(BooleanSupplier isFailing) throws IOException {
        List<WebhookCall> calls = new CopyOnWriteArrayList<>();
        var receiver =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    var headers = exchange.getRequestHeaders();
                    var call =
                            new WebhookCall(
                                    headers.getFirst("webhook-id"),
                                    headers.getFirst("webhook-timestamp"),
                                    headers.getFirst("webhook-signature"),
                                    new String(exchange.getRequestBody().readAllBytes(), UTF_8),
                                    isFailing.getAsBoolean() ? 500 : 204);
                    calls.add(call);
                    exchange.sendResponseHeaders(call.status(), -1);
                    exchange.close();
                });
        receiver.start();
        var url = "http://127.0.0.1:" + receiver.getAddress().getPort();
        var webhook =
                Map.of("name", "Books", "url", url, "topics", List.of("REFUNDS"), "active", true);
        var created = shop.post("/api/webhooks", webhook).expect(201).body();
        var wine = shop.offers().wine("Reported", 2);
        var customer = shop.newCustomer();
        refundOneBottle(shop.pay(customer, shop.order(customer, wine, 2, Map.of())), wine);
        eventually().until(() -> !calls.isEmpty());
        var rejected = calls.getFirst();
        assertThat(rejected.status()).isEqualTo(500);
        return () -> {
            var path = "/api/webhooks/" + created.get("id").asString();
            shop.await(path + "/deliveries?status=PENDING", it -> it.get("content").isEmpty());
            client.delete(path, shop.admin()).expect(204);
            receiver.stop(0);

            var accepted =
                    calls.stream()
                            .filter(it -> it.id().equals(rejected.id()) && it.status() == 204)
                            .toList();
            assertThat(accepted).extracting(WebhookCall::body).containsExactly(rejected.body());
            assertThat(accepted.getFirst().isSignedWith(created.get("secret").asString())).isTrue();
        };
    }

    /// A customer adds a passkey, and waits on the page of a release that opens after the update.
    /// Until the payment, the labels are those of the previous release.
    Continuation openPageWithPasskey(Page page) {
        var user = new CustomerFactory(Ports.STANDARD, shop.admin()).withLogins(1, 0).getFirst();
        var tomorrow = Instant.now().plus(Duration.ofDays(1));
        var wine = shop.offers().wine("Awaited", 1);
        var release = shop.offers().plannedRelease("Awaited", wine, 1, tomorrow, Map.of());
        Chromium.addAuthenticator(page);
        page.addInitScript("localStorage.setItem('language', 'en')");
        page.navigate(SHOP_URL + "/login?then=/account");
        page.getByLabel("Email address").fill(user.email());
        page.getByLabel("Password").fill(user.password());
        click(page, "Log in");
        page.getByText("Add a passkey").click();
        page.getByLabel("Device").fill("Laptop");
        page.locator("details[open]").getByLabel("Current password").fill(user.password());
        click(page, "Create passkey");
        assertThat(page.getByText("Passkey: Laptop")).isVisible();
        page.navigate(SHOP_URL + "/sales/" + release);
        page.evaluate("window.isOfPreviousVersion = true");
        return () -> {
            shop.post("/api/sales/" + release + "/open", Map.of()).expect(200);
            click(page, "Order one bottle");
            assertHeading(page, "You came 1st. One bottle is reserved for you");
            assertThat(page.evaluate("window.isOfPreviousVersion")).isEqualTo(true);
            page.getByLabel("old enough to buy alcohol").check();
            click(page, "Pay 39,000 won");
            page.waitForURL(Ports.STANDARD.page(Port.PAYMENTS) + "/**");
            click(page, "Pay");
            assertHeading(page, "Thank you! Your order is confirmed");

            // The order page may still be opening its WebSocket, which needs the cookies.
            page.navigate(SHOP_URL + "/terms");
            page.context().clearCookies();
            page.evaluate("localStorage.removeItem('passkey')");
            page.navigate(SHOP_URL + "/login?then=/orders");
            click(page, "Use a passkey");
            page.waitForURL(SHOP_URL + "/orders");
        };
    }

    /// @param status the status with which the receiver has responded
    private record WebhookCall(
            String id, String timestamp, String signature, String body, int status) {

        /// Checks the signature as the specification Standard Webhooks says.
        boolean isSignedWith(String secret) throws GeneralSecurityException {
            var key = Base64.getDecoder().decode(secret.substring("whsec_".length()));
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            var signed = mac.doFinal(String.join(".", id, timestamp, body).getBytes(UTF_8));
            return signature.equals("v1," + Base64.getEncoder().encodeToString(signed));
        }
    }
}
