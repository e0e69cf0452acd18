package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.user.Mailbox;
import com.winemall.local.client.MailboxClient.Email;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.shop.Merchant;
import com.winemall.shop.Order;
import com.winemall.shop.Shopper;
import com.winemall.shop.Stock;
import com.winemall.shop.Wine;
import java.net.CookieManager;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

@DisplayName("Guests")
@Tag("slow")
class GuestsIT extends Journey {

    private static final Map<String, ?> PICKUP =
            Map.of(
                    "fulfilment",
                    Map.of("type", "PICKUP", "storeId", "0199a0b0-0000-7000-8000-000000000101"));
    private static final Map<String, ?> DELIVERY =
            Map.of(
                    "fulfilment",
                    Map.of(
                            "type",
                            "DELIVERY",
                            "address",
                            Map.of(
                                    "recipient",
                                    "Guest Roe",
                                    "phone",
                                    "010-0000-0000",
                                    "postalCode",
                                    "04524",
                                    "line1",
                                    "7 Vine Road")));

    private final String name = "guest" + UUID.randomUUID().toString().replace("-", "");
    private final String email = name + "@gmail.com";
    private MallClient network;
    private Wine wine;

    @BeforeEach
    void stock_a_wine() {
        network = shop.newNetwork();
        wine = merchant.addWine(200);
    }

    @Test
    @Tag("smoke")
    void any_address_checks_out_again_and_each_session_sees_only_its_own_orders() {
        var member = shop.newShopper();
        var own = member.buy(wine, 1);

        var first = guest(member.login().email()).buy(wine, 1);
        var second = guest(member.login().email()).buy(wine, 1);

        for (var order : List.of(own, first, second)) {
            assertThat(idsAt("/api/orders", order.customer())).containsExactly(order.id());
        }
        first.customer().login().get(second.path()).expect(404);
        first.customer().login().get("/api/guest-orders").expect(403);
        assertThat(idsAt("/api/guest-orders", member)).containsExactly(second.id(), first.id());
    }

    @Test
    @Tag("smoke")
    void the_owner_claims_one_order_with_its_invoice_and_refund_and_declines_another() {
        merchant.issueInvoices();
        var mine = guest(email.toUpperCase(Locale.ROOT)).order(wine, 2, PICKUP).pay();
        var strangers = guest(email).order(wine, 1, DELIVERY).pay();
        var tagged = guest(name + "+wine@gmail.com").buy(wine, 1);
        mine.awaitInvoices(1);
        merchant.post(
                mine.path() + "/refunds",
                Map.of("lines", List.of(wine.line(1)), "reason", "Broken", "restock", false));
        var owner = shop.signUpWithLink(email);
        assertThat(idsAt("/api/guest-orders", owner)).containsExactly(strangers.id(), mine.id());

        claim(owner, mine).expect(200);
        claim(owner, mine).expect(200);
        owner.login().delete("/api/guest-orders/" + strangers.id()).expect(204);

        claim(owner, tagged).expect(404);
        claim(shop.newShopper(), strangers).expect(404);
        assertThat(idsAt("/api/guest-orders", owner)).isEmpty();
        assertThat(idsAt("/api/orders", owner)).containsExactly(mine.id());
        assertThat(owner.login().get("/api/checkout").expect(200).body().toString())
                .doesNotContain("Vine Road");
        var invoice =
                "/api/invoices/"
                        + new Order(owner, mine.id()).awaitInvoices(2).at("/0/id").asString();
        for (var path : List.of(mine.path(), mine.path() + "/timeline", invoice)) {
            eventually().until(() -> owner.login().get(path).status() == 200);
            mine.customer().login().get(path).expect(404);
        }
        eventually()
                .untilAsserted(() ->
                        assertThat(
                                        owner.login()
                                                .get("/api/notifications/mine")
                                                .body()
                                                .findValuesAsString("kind"))
                                .contains("ORDER_PAID", "ORDER_REFUNDED"));
    }

    @Test
    void a_guest_who_mistyped_a_members_address_takes_the_redirected_order_back() {
        merchant.issueInvoices();
        var typo = name + "@gmial.test";
        var member = shop.signUpWithLink(typo);
        var guest = guest(typo);
        var order = guest.order(wine, 100, DELIVERY).pay();
        var invoice = "/api/invoices/" + order.awaitInvoices(1).at("/0/id").asString();
        guest.awaitEmails("ORDER_PAID");
        claim(member, order).expect(200);
        member.awaitEmails("BECAME_VIP");

        var redirected = redirect(member, order);

        assertThat(redirected.get("hold").asString()).isEqualTo("REDIRECTED");
        assertThat(merchant.read(order.path()).at("/guestFulfilment/address/line1").asString())
                .isEqualTo("7 Vine Road");

        guest.login()
                .put("/api/users/" + guest.id() + "/guest-email", Map.of("email", email))
                .expect(200);

        for (var path : List.of(order.path(), order.path() + "/timeline", invoice)) {
            eventually().until(() -> member.login().get(path).status() == 404);
            eventually().until(() -> guest.login().get(path).status() == 200);
        }
        assertThat(order.read().has("hold")).isFalse();
        assertThat(order.read().at("/fulfilment/address/line1").asString())
                .isEqualTo("7 Vine Road");
        claim(member, order).expect(404);
        eventually()
                .untilAsserted(() ->
                        assertThat(shop.mailbox().to(email))
                                .anyMatch(it -> it.subject().contains("confirm")));
        eventually()
                .until(
                        () -> member.login().get("/api/users/me").body().get("grade").asString(),
                        "STANDARD"::equals);
        claim(shop.signUpWithLink(email), order).expect(200);
    }

    @Test
    void an_owner_who_logs_in_from_the_paying_browser_changes_the_address_without_staff() {
        var browser = new CookieManager();
        var order = shop.guest(email, network, browser).order(wine, 1, DELIVERY).pay();
        var owner = shop.signUpWithLink(email, browser);
        claim(owner, order).expect(200);

        assertThat(redirect(owner, order).has("hold")).isFalse();
    }

    @Test
    void the_audit_finds_and_repairs_a_lost_claim() {
        var order = guest(email).buy(wine, 1);
        order.customer().awaitEmails("ORDER_PAID");
        var owner = shop.signUpWithLink(email);
        var id = order.id().toString();
        var timeline = order.path() + "/timeline";
        claim(owner, order).expect(200);
        eventually().until(() -> owner.login().get(timeline).status() == 200);
        var deletion =
                database("notification-service")
                        .sql("delete from order_recipient where order_id = ?")
                        .param(id);
        eventually().until(() -> deletion.update() == 1);
        database("order-orchestrator")
                .sql(
                        """
                        update saga_order set order_placed = jsonb_set(order_placed, '{customerId}', to_jsonb(?::text))
                        where order_id = ?::uuid
                        """)
                .params(UUID.randomUUID().toString(), id)
                .update();
        owner.login().get(timeline).expect(404);
        shop.advanceClock(Duration.ofMinutes(1));

        var repairs = eventually().until(() -> repairsPathsOf(id), it -> !it.isEmpty()).getFirst();
        var repair = merchant.read(repairs).at("/repairs/0");
        merchant.post(
                repairs,
                Map.of(
                        "service", repair.get("service").asString(),
                        "name", repair.get("name").asString(),
                        "version", repair.get("version").asString()));

        owner.login().get(timeline).expect(200);
    }

    @Test
    void a_large_guest_order_makes_only_the_account_that_claims_it_a_vip() {
        var order = guest(email).buy(wine, 100);
        var owner = shop.signUpWithLink(email);

        claim(owner, order).expect(200);

        owner.awaitEmails("BECAME_VIP");
        assertThat(order.customer().login().get("/api/users/me").body().get("grade").asString())
                .isEqualTo("STANDARD");
    }

    @Test
    void a_corrected_address_gets_the_confirmation_and_the_only_valid_pickup_code() {
        var typo = name + "@gmial.test";
        var guest = guest(typo);
        var order = guest.order(wine, 1, PICKUP).pay();
        merchant.post(order.path() + "/readiness", Map.of());
        guest.awaitEmails("ORDER_PAID", "ORDER_READY");
        var oldCode = order.read().get("pickupCode").asString();

        guest.login()
                .put("/api/users/" + guest.id() + "/guest-email", Map.of("email", email))
                .expect(200);

        var received = eventually().until(() -> shop.mailbox().to(email), it -> it.size() == 2);
        var newCode = order.read().get("pickupCode").asString();
        assertThat(received)
                .anyMatch(it -> it.text().contains(newCode))
                .anyMatch(it -> it.subject().contains("confirm"));
        assertThat(shop.mailbox().to(typo)).hasSize(2).noneMatch(it -> it.text().contains(newCode));
        collect(order, Map.of("code", oldCode)).expect(422);
        assertThat(
                        collect(order, Map.of("code", newCode))
                                .expect(200)
                                .body()
                                .get("pickup")
                                .has("withoutCode"))
                .isFalse();
    }

    @Test
    void staff_hand_over_on_an_identity_document_and_the_order_records_it() {
        var order = guest(email).order(wine, 1, PICKUP).pay();
        merchant.post(order.path() + "/readiness", Map.of());

        collect(order, Map.of()).expect(400);
        collect(order, Map.of("withoutCode", true)).expect(200);

        assertThat(merchant.read(order.path()).at("/pickup/withoutCode").asBoolean()).isTrue();
    }

    @Test
    void the_confirmation_of_a_captured_payment_has_the_address_and_the_invoice() {
        merchant.issueInvoices();
        // The first invoice may be late, because it loads the renderer.
        shop.newShopper().buy(wine, 1).awaitInvoices(1);

        var order = guest(email).order(wine, 1, DELIVERY).pay();

        var confirmation = awaitOnlyEmail();
        assertThat(confirmation.text()).contains("7 Vine Road", "/orders/" + order.id() + "?guest");
        assertThat(confirmation.attachments()).anyMatch(it -> it.fileName().endsWith(".pdf"));
    }

    @Test
    void a_free_order_sends_no_typed_text_to_an_unproved_address() {
        var code = addCodeForGuests(PRICE, 1);
        merchant.changeSettings("delivery", it -> it.put("cost", 0));

        guest(email)
                .order(wine, 1, Merchant.with(DELIVERY, Map.of("promoCode", code)))
                .awaitStatus("PREPARING");

        assertThat(awaitOnlyEmail().text()).doesNotContain("Vine Road", "Guest Roe");
    }

    @Test
    void a_stranger_who_signs_up_with_a_guests_address_cannot_take_the_order() {
        var order = guest(email).order(wine, 1, DELIVERY).pay();
        var stranger = signUp("the password of a stranger").login();
        var link = Map.of("token", shop.awaitToken(email, "/confirm"));

        network.post("/api/users/confirmations", null, link).expect(403);
        order.customer().login().post("/api/users/confirmations", link).expect(403);

        var token = network.login(email, stranger.password());
        network.post("/api/guest-orders/" + order.id() + "/claim", token, Map.of()).expect(403);
    }

    @Test
    void an_owner_who_signs_up_again_is_notified_and_claims_the_order_of_that_account() {
        var owner = shop.signUpWithLink(email);
        var order = signUp("a long secret of hers").order(wine, 1, DELIVERY).pay();

        owner.awaitEmails("ACCOUNT_EXISTS");
        owner.login().post("/api/guest-orders/" + order.id() + "/claim", Map.of()).expect(200);

        owner.login().get(order.path()).expect(200);
    }

    @Test
    void other_spellings_of_an_address_use_up_none_of_its_owners_emails() {
        var soldOut = merchant.addWine(0);
        for (int dot = 1; dot <= 12; dot++) {
            var spelling = name.substring(0, dot) + "." + email.substring(dot);
            var guest = guest(spelling);
            guest.order(soldOut, 1);
            guest.login().post("/api/users/me/confirmations", Map.of()).expect(202);
        }

        var owner = shop.signUpWithLink(email);
        owner.order(soldOut, 1);

        owner.awaitEmails("OUT_OF_STOCK");
        owner.enter(merchant.openSale(wine, 1, Map.of())).expect(201);
        eventually()
                .untilAsserted(() ->
                        assertThat(shop.mailbox().newest(100))
                                .filteredOn(it ->
                                        !it.to().equals(email) && Mailbox.of(it.to()).equals(email))
                                .as("ten login links and ten emails about orders")
                                .hasSize(20));
    }

    @Test
    void a_guests_age_verification_reaches_neither_the_owner_nor_the_guests_own_account() {
        var person = Map.of("token", "tok_adult:" + name);
        var ownAccount = shop.newShopper();
        ownAccount.login().post("/api/users/me/identification", person).expect(200);

        var verified =
                guest(email).login().post("/api/users/me/identification", person).expect(200);
        var owner = shop.signUpWithLink(email);

        assertThat(verified.body().get("adult").asBoolean()).isTrue();
        assertThat(owner.login().get("/api/users/me").body().get("adult").asBoolean()).isFalse();
        owner.enter(merchant.openSale(wine, 1, Map.of())).expect(201);
        shop.advanceClock(Duration.ofMinutes(16));
        ownAccount.enter(merchant.openSale(merchant.addWine(1), 1, Map.of())).expect(201);
    }

    @Test
    void a_once_per_customer_code_needs_a_confirmed_address_and_counts_its_mailbox() {
        var code = Map.of("promoCode", merchant.addDiscountCode(1_000, Map.of()));
        for (var tag : List.of("", "+1", "+2")) {
            guest(name + tag + "@gmail.com")
                    .order(wine, 1, code)
                    .awaitReason("PROMO_CODE_REJECTED");
        }
        var owner = shop.signUpWithLink(email);
        assertThat(
                        owner.order(wine, 1, Merchant.with(DELIVERY, code))
                                .pay()
                                .read()
                                .get("discount")
                                .asLong())
                .isEqualTo(1_000);

        merchant.login().post("/api/users/" + owner.id() + "/erasure", Map.of()).expect(204);

        shop.signUpWithLink("g." + name.substring(1) + "+3@gmail.com")
                .order(wine, 1, code)
                .awaitReason("PROMO_CODE_REJECTED");
    }

    @Test
    void the_unpaid_orders_of_one_network_cannot_use_up_a_code() {
        useTheDefaultLimits();
        var code = addCodeForGuests(1_000, 5);

        var outcomes =
                Stream.of(code, code, code.toLowerCase(Locale.ROOT), " " + code, code)
                        .map(spelling -> tryToOrder(guest(email), 1, Map.of("promoCode", spelling)))
                        .toList();

        assertThat(outcomes)
                .containsExactly(
                        "NOTPAYED",
                        "NOTPAYED",
                        "NOTPAYED",
                        "NETWORK_LIMIT_REACHED",
                        "NETWORK_LIMIT_REACHED");
        assertThat(tryToOrder(shop.guest(email, shop.newNetwork()), 1, Map.of("promoCode", code)))
                .isEqualTo("NOTPAYED");
    }

    @Test
    void the_guests_of_one_network_share_their_unpaid_bottles_until_they_confirm() {
        useTheDefaultLimits();
        wine = merchant.addWine(100);

        var outcomes =
                Shopper.atOnce(
                        Stream.generate(() -> guest(email)).limit(5).toList(),
                        it -> tryToOrder(it, 24, Map.of()));

        assertThat(outcomes)
                .containsExactlyInAnyOrder(
                        "NOTPAYED",
                        "NOTPAYED",
                        "NOTPAYED",
                        "NETWORK_LIMIT_REACHED",
                        "NETWORK_LIMIT_REACHED");
        var confirmed = shop.signUpWithLink(email).login().token();
        network.post("/api/orders", confirmed, Map.of("lines", List.of(wine.line(24)))).expect(202);
    }

    @Test
    void with_the_default_limits_a_guest_buys_three_dozen_unless_the_wine_is_scarce() {
        useTheDefaultLimits();
        var scarce = Map.of("lines", List.of(merchant.addWine(40).line(36)));

        var check = network.post("/api/orders/limit-checks", null, scarce).expect(409);
        guest(email).buy(wine, 36);

        assertThat(check.hasCode("UNPAID_LIMIT_REACHED")).isTrue();
    }

    @Test
    void an_order_of_a_hundred_wines_is_quoted_and_paid() {
        useTheDefaultLimits();
        var order =
                Map.of(
                        "lines",
                        Stream.generate(() -> merchant.addWine(6).line(1)).limit(100).toList(),
                        "fulfilment",
                        PICKUP.get("fulfilment"));
        var token = guest(email).login().token();

        var quote =
                network.post("/api/price-quotes", token, Map.of("lines", order.get("lines")))
                        .expect(200)
                        .body();
        var placed =
                network.post("/api/orders", token, order, Map.of("Prefer", "wait=30"))
                        .expect(202)
                        .body();
        var path = "/api/orders/" + placed.get("id").asString();
        network.pay(path, token, "tok_ok").expect(200, 202);

        assertThat(placed.get("subtotal")).isEqualTo(quote.get("subtotal"));
        eventually().until(() -> merchant.read(path).get("status").asString().equals("PREPARING"));
        shop.awaitEmails(email, "ORDER_PAID");
    }

    @Test
    void ordering_everything_and_cancelling_at_once_cannot_be_repeated_for_ever() {
        useTheDefaultLimits();
        var member = shop.newShopper();

        for (int i = 0; i < 12; i++) {
            orderAndCancel(guest(email));
        }
        for (int i = 0; i < 6; i++) {
            orderAndCancel(member);
        }

        assertThat(tryToOrder(guest(email), 24, Map.of())).isEqualTo("NETWORK_LIMIT_REACHED");
        assertThat(tryToOrder(member, 24, Map.of())).isEqualTo("ORDERING_PAUSED");
        shop.guest(email, shop.newNetwork()).buy(wine, 1);
    }

    @Test
    void an_order_from_a_blocked_mailbox_is_held_for_staff_without_telling_the_guest() {
        var blocked = shop.signUpWithLink(email).id();
        merchant.login()
                .put("/api/users/" + blocked + "/block", Map.of("reason", "Resells wine"))
                .expect(204);
        var guest = guest(name + "+again@gmail.com");
        // order-service learns of the block a moment later.
        var order =
                eventually()
                        .until(
                                () -> guest.order(wine, 1, PICKUP),
                                it -> merchant.read(it.path()).has("hold"));

        order.pay();

        assertThat(order.read().has("hold")).isFalse();
        assertThat(
                        merchant.login()
                                .post(order.path() + "/readiness", Map.of())
                                .expect(409)
                                .body()
                                .get("hold")
                                .asString())
                .isEqualTo("BLOCKED_MAILBOX");
        merchant.login().post(order.path() + "/clearance", Map.of()).expect(204);
        merchant.post(order.path() + "/readiness", Map.of());
    }

    @Test
    void a_guest_can_neither_enter_a_release_nor_claim_a_coupon_nor_backorder() {
        var guest = guest(email);

        assertThat(
                        List.of(
                                guest.enter(merchant.openSale(wine, 1, Map.of())),
                                guest.claim(merchant.startCampaign(1, 1_000, Map.of())),
                                guest.tryToOrder(
                                        wine, 1, Map.of("whenOutOfStock", "BACKORDER"), name)))
                .allMatch(response -> response.hasCode("EMAIL_NOT_CONFIRMED"));
    }

    private Shopper signUp(String password) {
        var account = Map.of("email", email, "password", password, "name", "Roe", "locale", "en");
        network.post("/api/users", null, account).expect(201);
        return shop.shopper(email, password);
    }

    private Shopper guest(String address) {
        return shop.guest(address, network);
    }

    private void useTheDefaultLimits() {
        merchant.changeSettings("limits", it -> it.put("bottlesMax", 24).put("lapsedOrdersMax", 3));
    }

    private String addCodeForGuests(long discount, int uses) {
        var code = name.substring(0, 20).toUpperCase(Locale.ROOT);
        merchant.post(
                "/api/discount-codes",
                Map.of(
                        "code",
                        code,
                        "discount",
                        Map.of("type", "AMOUNT", "value", discount),
                        "usesMax",
                        uses));
        return code;
    }

    private JdbcClient database(String service) {
        return Objects.requireNonNull(shop.services().get(service)).getBean(JdbcClient.class);
    }

    private List<String> repairsPathsOf(String subject) {
        merchant.read("/api/audit");
        return merchant.read("/api/audit/findings?size=100")
                .get("content")
                .valueStream()
                .filter(it -> it.get("subject").asString().equals(subject))
                .map(it -> "/api/audit/findings/" + it.get("id").asString() + "/repairs")
                .toList();
    }

    private void orderAndCancel(Shopper shopper) {
        var order = shopper.order(wine, 24);
        order.cancel();
        order.awaitStatus("CANCELLED");
        merchant.awaitStock(wine, new Stock(200, 0));
    }

    /// Returns the order's status, or the code of its rejection.
    private String tryToOrder(Shopper shopper, int bottles, Map<String, ?> more) {
        var response = shopper.tryToOrder(wine, bottles, more, UUID.randomUUID().toString());
        return response.body().get(response.status() == 202 ? "status" : "code").asString();
    }

    private static JsonNode redirect(Shopper account, Order order) {
        var elsewhere =
                Map.of(
                        "recipient",
                        "Member",
                        "phone",
                        "010-1111-1111",
                        "postalCode",
                        "04524",
                        "line1",
                        "9 Other Street");
        return account.login()
                .put(order.path() + "/address", Map.of("address", elsewhere))
                .expect(200)
                .body();
    }

    private static MallResponse claim(Shopper account, Order order) {
        return account.login().post("/api/guest-orders/" + order.id() + "/claim", Map.of());
    }

    private MallResponse collect(Order order, Map<String, ?> proof) {
        return merchant.login()
                .post(
                        order.path() + "/collection",
                        Merchant.with(proof, Map.of("identityChecked", true)));
    }

    private Email awaitOnlyEmail() {
        return eventually().until(() -> shop.mailbox().to(email), it -> it.size() == 1).getFirst();
    }

    private static List<String> idsAt(String path, Shopper shopper) {
        var body = shopper.login().get(path).expect(200).body();
        return (body.isArray() ? body : body.get("content"))
                .valueStream()
                .map(it -> it.get("id").asString())
                .toList();
    }
}
