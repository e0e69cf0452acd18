package com.winemall.wholeshop;

import static com.winemall.local.client.OfferClient.DISCOUNT;
import static com.winemall.local.client.OfferClient.PRICE;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.demo.VerifyBallotScript;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import com.winemall.wholeshop.UnfinishedWork.Continuation;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// What a shop keeps for years. As in [UnfinishedWork], each method stores something before an
/// upgrade, and returns what is done and checked with it afterwards.
final class StoredWork {

    static final String EMAIL = "regular@example.com";
    static final String PASSWORD = "seven corks in a blue drawer";

    private static final Map<String, Object> DELIVERED = Map.of("fulfilment", ShopCalls.DELIVERY);
    private static final Duration TIME_TO_ENTER = Duration.ofSeconds(12);

    private final ShopCalls shop;
    private final MallClient client;

    StoredWork(ShopCalls shop) {
        this.shop = shop;
        this.client = shop.client();
    }

    /// Turns invoices on, so it comes first. Its continuation issues the first new document.
    Continuation regularCustomer() {
        enableInvoices();
        var customer = signUp(EMAIL);
        var credentials = Map.of("email", EMAIL, "password", PASSWORD);
        var session = client.post("/api/auth/login", null, credentials).expect(200).body();
        var wine = shop.offers().wine("Regular", 3);
        var order = shop.pay(customer, shop.order(customer, wine, 2, DELIVERED));
        shop.ship(order);
        var coupon = shop.offers().claim(shop.offers().campaign("Regulars", 1), customer);
        return () -> {
            var refresh = Map.of("refreshToken", session.get("refreshToken"));
            client.post("/api/auth/refresh", null, refresh).expect(200);
            var returning = logIn(EMAIL);
            assertThat(profileOf(returning.accessToken()).hasNonNull("marketingConsentAt"))
                    .isTrue();

            assertRefundContinuesNumbering(order, wine);

            var next = shop.order(returning, wine, 1, Map.of("promoCode", coupon));
            assertThat(shop.get(shop.pay(returning, next)).get("discount").asInt())
                    .isEqualTo(DISCOUNT);
            shop.awaitStock(wine, 0);
        };
    }

    private void enableInvoices() {
        var settings = shop.get("/api/settings").get("settings");
        var invoices = (ObjectNode) settings.get("invoices");
        invoices.put("enabled", true).put("prefix", "W-").put("vatNumber", "000-00-00000");
        var change = Map.of("basedOn", settings.get("version"), "value", invoices);
        client.put("/api/settings/invoices", shop.admin(), change).expect(200);
    }

    private Customer signUp(String email) {
        var account =
                Map.of("email", email, "password", PASSWORD, "name", "Jane Roe", "marketing", true);
        client.post("/api/users", null, account).expect(201);
        var mailbox = new MailboxClient(Ports.STANDARD.address(Port.MAILBOX));
        var tokens =
                eventually()
                        .until(
                                () ->
                                        Documents.find(
                                                "/confirm\\?token=([\\w.-]+)",
                                                mailbox.to(email).toString()),
                                it -> !it.isEmpty());
        client.post(
                        "/api/users/confirmations",
                        logIn(email).accessToken(),
                        Map.of("token", tokens.getFirst()))
                .expect(204);
        return logIn(email);
    }

    private Customer logIn(String email) {
        return customerWith(client.login(email, PASSWORD));
    }

    private Customer customerWith(String token) {
        var profile = profileOf(token);
        return new Customer(
                profile.get("id").asString(),
                profile.get("email").asString(),
                profile.get("name").asString(),
                token);
    }

    private JsonNode profileOf(String token) {
        return client.get("/api/users/me", token).expect(200).body();
    }

    private void assertRefundContinuesNumbering(String order, String wine) {
        var issued = shop.list("/api/invoices");
        var last = issued.getFirst().get("number").asString();
        var bottle = Map.of("productId", wine, "quantity", 1);
        var refund = Map.of("reason", "Corked", "restock", false, "lines", List.of(bottle));

        shop.post(order + "/refunds", refund).expect(201);

        shop.awaitRefunds(order, 1);
        var creditNote =
                shop.await(order + "/invoices", it -> it.get("invoices").size() == 2)
                        .at("/invoices/1");
        assertThat(creditNote.get("kind").asString()).isEqualTo("CREDIT_NOTE");
        assertThat(creditNote.get("total").asLong()).isEqualTo(PRICE);
        var series = last.replaceFirst("0*" + issued.size() + "$", "");
        assertThat(creditNote.get("number").asString())
                .matches("\\Q" + series + "\\E0*" + (issued.size() + 1));
    }

    Continuation guestOrder() {
        var details = Map.of("email", "guest@example.com", "name", "John Roe", "locale", "en");
        var guest = customerWith(client.openSession("/api/session/guest", details));
        var wine = shop.offers().wine("For a guest", 1);
        var order = shop.pay(guest, shop.order(guest, wine, 1, DELIVERED));
        return () -> {
            shop.ship(order);

            shop.awaitEmail(guest, ShopCalls.TRACKING_NUMBER);
        };
    }

    Continuation backorderOfPicturedWine() throws IOException {
        var wine = "/api/products/" + shop.offers().wine("Pictured", 0);
        try (var photo = StoredWork.class.getResourceAsStream("/bolgheri.png")) {
            client.upload(wine + "/photos", shop.admin(), "image/png", photo.readAllBytes())
                    .expect(204);
        }
        var product = shop.await(wine, it -> it.get("photos").size() == 1);
        var customer = shop.newCustomer();
        var lines = List.of(Map.of("productId", product.get("id"), "quantity", 2));
        var request = Map.of("lines", lines, "whenOutOfStock", "BACKORDER");
        var placed = client.post("/api/orders", customer.accessToken(), request).expect(202).body();
        var order = shop.awaitStatus("/api/orders/" + placed.get("id").asString(), "BACKORDERED");
        return () -> {
            shop.post(wine + "/receipts", Map.of("quantity", 2, "reference", "delivery-1"))
                    .expect(200);

            shop.pay(customer, shop.awaitStatus(order, "NOTPAYED"));
        };
    }

    Continuation usedDiscountCode() {
        var discount = Map.of("type", "AMOUNT", "value", DISCOUNT);
        var terms = Map.of("code", "ONLYONCE", "discount", discount, "usesPerCustomer", 1);
        shop.post("/api/discount-codes", terms).expect(201);
        var wine = shop.offers().wine("Discounted", 2);
        var customer = signUp("thrifty@example.com");
        shop.pay(customer, shop.order(customer, wine, 1, Map.of("promoCode", "ONLYONCE")));
        return () -> {
            var lines = List.of(Map.of("productId", wine, "quantity", 1));
            var request = Map.of("lines", lines, "promoCode", "ONLYONCE");
            var token = logIn(customer.email()).accessToken();
            var id =
                    client.post("/api/orders", token, request)
                            .expect(202)
                            .body()
                            .get("id")
                            .asString();

            shop.awaitStatus("/api/orders/" + id, "CANCELLED");
            assertThat(shop.get("/api/sagas/" + id).get("promoCodeProblem").asString())
                    .isEqualTo("USED");
        };
    }

    Continuation twoFactorLogin() throws GeneralSecurityException {
        var user = signUp("careful@example.com");
        var path = "/api/users/me/two-factor";
        var setup = client.post(path, user.accessToken(), Map.of("password", PASSWORD));
        var secret = setup.expect(201).body().get("secret").asString();
        var firstCode = Map.of("code", AuthenticatorApp.codeFor(secret));
        var confirmed = client.post(path + "/confirmation", user.accessToken(), firstCode);
        var recoveryCode = confirmed.expect(200).body().at("/recoveryCodes/0").asString();
        return () -> {
            var login = Map.of("email", user.email(), "password", PASSWORD);
            client.post("/api/auth/login", null, login).expect(401);
            for (var code : List.of(AuthenticatorApp.codeFor(secret), recoveryCode)) {
                var withCode = Map.of("email", user.email(), "password", PASSWORD, "code", code);
                client.post("/api/auth/login", null, withCode).expect(200);
            }
        };
    }

    /// Two of four entrants win and pay. One entrant has kept a receipt and the sale.
    Continuation drawnBallot(Path project) {
        var until = Instant.now().plus(TIME_TO_ENTER).truncatedTo(ChronoUnit.SECONDS);
        var dates =
                Map.of("entriesUntil", until, "drawAt", until.plusSeconds(4), "usesBeacon", true);
        var terms = Map.of("kind", "BALLOT", "ballot", dates);
        var wine = shop.offers().wine("Drawn", 2);
        var ballot = shop.offers().plannedRelease("Ballot", wine, 2, Instant.now(), terms);
        var path = shop.awaitStatus("/api/sales/" + ballot, "OPEN");
        var entrants = Stream.generate(shop::newCustomer).limit(4).toList();
        var entries = entrants.stream().map(it -> shop.enter(ballot, it).expect(202)).toList();
        var saved = shop.await(path, it -> it.at("/ballot/stage").asString().equals("DRAWN"));
        entrants.stream()
                .filter(it -> shop.entryIn(ballot, it).body().has("orderId"))
                .forEach(it -> shop.pay(it, shop.awaitAdmission(ballot, it)));
        shop.await(
                path + "/outcomes",
                it -> Documents.find("(\"PAID\")", it.asString("")).size() == 2);
        return () -> {
            for (var sale : List.of(saved, shop.get(path))) {
                var evidence =
                        new VerifyBallotScript.Evidence(
                                sale.toString(),
                                shop.get(path + "/lots").asString(),
                                shop.get(path + "/admissions").asString(),
                                shop.get(path + "/outcomes").asString(),
                                shop.get("/api/sales/receipt-keys").toString(),
                                entries.getFirst().body().get("lotReceipt").asString());
                var verdict = new VerifyBallotScript(project).verify(evidence);
                assertThat(verdict.holds()).as(verdict.output()).isTrue();
                assertThat(verdict.output()).contains("all outcomes match the draw");
                assertThat(verdict.places()).hasSameSizeAs(entrants);
            }
        };
    }
}
