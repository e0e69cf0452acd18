package com.winemall.order.sales;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// What protects a release against scripts, and against people with many accounts.
@OrderServiceTest
class SafeguardsIT {

    private final int port;
    private final JdbcClient jdbc;
    private final InMemoryPaymentProvider provider;
    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;

    SafeguardsIT(@LocalServerPort int port, JdbcClient jdbc, InMemoryPaymentProvider provider) {
        this.port = port;
        this.jdbc = jdbc;
        this.provider = provider;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
    }

    @Test
    @Tag("nightly")
    void a_lottery_follows_the_secret_whose_hash_was_announced(@TempDir Path directory)
            throws Exception {

        var customers = Stream.generate(() -> shop.newCustomer().withKey("once")).limit(7).toList();
        var start = TestClock.now().plusSeconds(60);
        var sale =
                merchant.created(
                        plan().startsAt(start).quantity(4).safeguard("lotteryWindow", "PT1M"));
        var announced = merchant.view(sale);
        merchant.awaitStored(sale, "OPEN");
        var former = customers.getLast();
        for (var customer : customers) {
            await().until(() -> enter(sale, customer).status() == 202);
        }
        assertThat(customers.getFirst().get("/api/sales/" + sale + "/entries/me").text("outcome"))
                .isEqualTo("IN_LOTTERY");
        var lotReceipt = enter(sale, customers.getFirst()).text("lotReceipt");
        assertThat(shop.visitor.get("/api/sales/" + sale + "/lots").status()).isEqualTo(409);
        assertThat(merchant.change(sale, "{\"safeguards\":null}").status()).isEqualTo(409);
        jdbc.sql("insert into former_customer (customer_id, deleted_at) values (?, now())")
                .param(former.id().value())
                .update();
        TestClock.RUNNING.advanceTo(start);

        var receipts =
                customers.stream()
                        .map(it -> enter(sale, it))
                        .filter(it -> it.status() == 201)
                        .map(it -> it.text("receipt"))
                        .toList();

        assertThat(receipts).hasSizeBetween(3, 4);
        assertThat(former.get("/api/orders").body().path("content")).isEmpty();
        TestClock.RUNNING.advanceTo(announced.time("endsAt"));
        var log =
                await().until(
                                () -> shop.visitor.get("/api/sales/" + sale + "/admissions"),
                                it -> it.status() == 200)
                        .content();
        var lines = log.lines().toList();
        var secret = lines.getLast().replaceAll(".*\"lotterySecret\":\"(\\w+)\".*", "$1");
        assertThat(announced.content()).doesNotContain(secret);
        var verifier =
                new LogVerifier(
                        directory, sale, shop.visitor.get("/api/sales/receipt-keys").content());
        assertThat(verifier.verify(log, receipts.getFirst(), announced.text("lotteryHash")))
                .contains("admitted; the receipt is number");
        assertThat(verifier.verify(log, receipts.getFirst(), "another"))
                .contains("another secret than was announced");
        assertThat(verifier.verify(log.replace(secret, "other"), receipts.getFirst()))
                .contains("the lottery's secret has another hash");

        var lots = shop.visitor.get("/api/sales/" + sale + "/lots").expect(200).content();
        var file = Files.writeString(directory.resolve("lots.ndjson"), lots);
        var loser =
                customers.stream()
                        .filter(it -> it.get("/api/orders").body().path("content").isEmpty())
                        .findFirst()
                        .orElseThrow();
        var ofLoser = loser.get("/api/sales/" + sale + "/lots/me").text("receipt");
        assertThat(verifier.verify(log, lotReceipt)).contains("of the 7 in its draw");
        assertThat(verifier.verify(log, ofLoser))
                .containsPattern("the lot was number [5-7] of the 7");
        for (var forgery :
                Map.of(
                                "\"state\":\"LEFT\"", "the lot was not drawn",
                                "\"state\":\"DRAWN\",\"acceptsFewer\":true",
                                        "the lot is not in the log as the receipt describes it")
                        .entrySet()) {
            var forged = lots.replace("\"state\":\"DRAWN\"", forgery.getKey());
            Files.writeString(file, verifier.linked(forged.lines().toList()));
            assertThat(verifier.verify(log, ofLoser))
                    .contains("IllegalStateException: " + forgery.getValue());
        }
        Files.writeString(
                file,
                verifier.linked(
                        List.of(
                                lots.lines()
                                        .toList()
                                        .getLast()
                                        .replace("\"lots\":7", "\"lots\":0"))));
        assertThat(verifier.verify(log, ofLoser)).contains("the lot is not in the log");
    }

    @Test
    void the_entrants_of_a_lottery_are_notified_when_it_is_cancelled() {
        var sale =
                merchant.created(
                        plan().startsAt(TestClock.now().plusSeconds(300))
                                .safeguard("lotteryWindow", "PT10M"));
        merchant.awaitStored(sale, "OPEN");
        var customers = Stream.generate(shop::newCustomer).limit(3).toList();
        customers.forEach(it -> await().until(() -> enter(sale, it).status() == 202));
        customers.getLast().delete("/api/sales/" + sale + "/entries/me").expect(204);

        merchant.command(sale, "close").assertProblem(409, "TERMS_PROMISED");
        merchant.change(sale, "{\"quantity\":1}").assertProblem(409, "TERMS_PROMISED");

        var cancellation = "/api/sales/" + sale + "/cancellation";
        shop.admin.post(cancellation, "{\"message\":\"Corked.\"}");

        awaitAsTimePasses()
                .untilAsserted(() ->
                        assertThat(shop.admin.get(cancellation).at("notified").asInt())
                                .isEqualTo(2));
    }

    @Test
    void a_release_can_be_limited_to_older_accounts_and_earlier_buyers() {
        var cutOff = TestClock.now().minusSeconds(3_600);
        shop.paid();
        var paysLate = Client.newPerson(port, id -> TestTokens.confirmedAt(id, TestClock.now()));
        var unpaid = acceptedOf(paysLate, paysLate.order(merchant.wine, 1).orderId());
        var refunded = Client.newPerson(port, id -> TestTokens.confirmedAt(id, TestClock.now()));
        var paid = acceptedOf(refunded, refunded.order(merchant.wine, 1).orderId());
        shop.refund(shop.pay(paid, refunded), 9_000);
        var sale =
                merchant.opened(
                        plan().safeguard("confirmedBefore", cutOff.toString())
                                .safeguard("boughtBefore", true));
        var old = Client.newPerson(port, id -> TestTokens.confirmedAt(id, cutOff.minusSeconds(1)));
        var fresh = Client.newPerson(port, id -> TestTokens.confirmedAt(id, cutOff.plusSeconds(1)));
        shop.pay(acceptedOf(fresh, fresh.order(merchant.wine, 1).orderId()), fresh);
        shop.pay(unpaid, paysLate);

        assertThat(enter(sale, paysLate).text("code")).isEqualTo("INELIGIBLE");
        assertThat(enter(sale, refunded).text("code")).isEqualTo("INELIGIBLE");
        assertThat(enter(sale, old).status()).isEqualTo(201);
        assertThat(enter(sale, shop.customer).status()).isEqualTo(201);
        assertThat(enter(sale, fresh).text("code"))
                .as("has bought only since the planning")
                .isEqualTo("INELIGIBLE");
        assertThat(merchant.view(sale).body().at("/safeguards/boughtBefore").asBoolean()).isTrue();
    }

    @Test
    void orders_with_something_in_common_are_held_until_staff_decide() {
        var sale = merchant.opened(plan().safeguard("reviewed", true));
        var first = buy(sale, "one", "010-1111-1111", "1 Vine Road", "visa");
        var alone = buy(sale, "other", "010-9999-9999", "9 Vine Road", "amex");
        var sameMailbox = buy(sale, "one", "010-2222-2222", "2 Vine Road", "a");
        var samePhone = buy(sale, "b", "+82 10 1111 1111", "3 Vine Road", "b");
        var sameAddress = buy(sale, "c", "010-4444-4444", "1, vine road", "c");
        var sameCard = buy(sale, "d", "010-5555-5555", "5 Vine Road", "visa");

        var related = List.of(first, sameMailbox, samePhone, sameAddress, sameCard);
        await().until(() -> related.stream().allMatch(this::isHeld));
        var groups = shop.admin.get("/api/sales/" + sale + "/reviews").expect(200).body();
        assertThat(groups).hasSize(1);
        assertThat(groups.at("/0/shared").toString())
                .isEqualTo("[\"MAILBOX\",\"PHONE\",\"ADDRESS\",\"CARD\"]");
        assertThat(groups.at("/0/orders")).hasSize(related.size());
        assertThat(shop.admin.post(first, "shipment", Shop.PARCEL).text("code"))
                .isEqualTo("ORDER_ON_HOLD");
        shop.admin.post(alone, "packing").expect(200);

        shop.admin.post(first, "clearance").expect(204);
        var latecomer = buy(sale, "one", "010-6666-6666", "6 Vine Road", "e");
        await().until(() -> isHeld(latecomer));
        shop.admin.post(first, "shipment", Shop.PARCEL).expect(200);
        assertThat(isHeld(sameMailbox)).isTrue();
    }

    @Test
    void an_order_is_held_if_its_address_is_changed_to_that_of_another() {
        var sale = merchant.opened(plan().safeguard("reviewed", true));
        var first = buy(sale, "a", "010-1111-1111", "1 Vine Road", "a");
        var second = buy(sale, "b", "010-2222-2222", "2 Vine Road", "b");
        shop.admin.post(second, "clearance").expect(204);

        shop.admin
                .put(
                        "/api/orders/" + second + "/address",
                        "{" + address("010-2222-2222", "1 Vine Road") + "}")
                .expect(200);

        await().until(() -> isHeld(first) && isHeld(second));
    }

    @Test
    void the_entrants_of_a_ballot_are_compared_by_their_mailboxes_and_their_earlier_orders() {
        var spring = merchant.opened(plan().safeguard("reviewed", true));
        var autumn = merchant.opened(plan().safeguard("reviewed", true));
        var people = Stream.of("a", "a", "b", "c", "d").map(this::withMailboxHash).toList();
        buy(spring, people.get(0), "010-1111-1111", "1 Vine Road", "visa");
        buy(autumn, people.get(2), "010-2222-2222", "2 Vine Road", "visa");
        buy(spring, people.get(3), "+82 10 2222 2222", "2, vine road", "amex");
        var ballot = openBallot();
        people.forEach(it -> enter(ballot, it).expect(202));
        var path = "/api/sales/" + ballot;

        await().untilAsserted(() ->
                assertThat(related(ballot, "").findValuesAsString("groupSize"))
                        .containsExactly("4", "4", "4", "4"));
        assertThat(related(ballot, "").at("/content/0/shared").toString())
                .isEqualTo("[\"MAILBOX\",\"PHONE\",\"ADDRESS\",\"CARD\"]");

        people.get(1).delete(path + "/entries/me").expect(204);
        shop.admin
                .put(path + "/exclusions/" + people.get(4).id(), "{\"reason\":\"Same card\"}")
                .expect(204);

        var second = related(ballot, "?size=2&page=1");
        assertThat(second.findValuesAsString("groupSize")).containsExactly("3", "1");
        assertThat(second.at("/content/1").has("excludedBy")).isTrue();
        shop.admin.get(path + "/reviews").expect(200);
        people.get(0).get(path + "/related-entries").expect(403);
        shop.admin.get("/api/sales/" + spring + "/related-entries").expect(404);
        shop.admin.post(path + "/cancellation", "{\"message\":\"Corked.\"}").expect(200);
    }

    @Test
    @Tag("nightly")
    void related_entries_are_found_among_200_000() {
        var ballot = openBallot();
        jdbc.sql(
                        """
                        insert into ballot_entry (offer_id, customer_id, person, units, accepts_fewer, mailbox_hash, entered_at)
                        select ?, gen_random_uuid(), n::text, '{1}', false, md5((n % 190000)::text), now()
                        from generate_series(1, 200000) as n
                        """)
                .param(ballot.value())
                .update();

        var page = related(ballot, "?size=100&page=199");
        jdbc.sql("delete from ballot_entry where offer_id = ?").param(ballot.value()).update();
        merchant.command(ballot, "close").expect(200);

        assertThat(page.at("/page/totalElements").asInt()).isEqualTo(20_000);
        assertThat(page.at("/content/99/group").asInt()).isEqualTo(10_000);
    }

    private JsonNode related(SaleId ballot, String query) {
        return shop.admin
                .get("/api/sales/" + ballot + "/related-entries" + query)
                .expect(200)
                .body();
    }

    private SaleId openBallot() {
        var now = TestClock.now();
        var body =
                """
                {"kind":"BALLOT","name":"Winter","productId":"%s","quantity":6,"startsAt":"%s","endsAt":"%s",
                 "ballot":{"entriesUntil":"%s","drawAt":"%s","usesBeacon":false}}
                """
                        .formatted(
                                merchant.wine,
                                now,
                                now.plusSeconds(30_000),
                                now.plusSeconds(10_000),
                                now.plusSeconds(20_000));
        var ballot =
                new SaleId(
                        UUID.fromString(
                                shop.admin.post("/api/sales", body).expect(201).text("id")));
        merchant.awaitStatus(ballot, "OPEN");
        return ballot;
    }

    private Client withMailboxHash(String mailboxHash) {
        return Client.newPerson(port, id -> TestTokens.withMailboxHash(id, mailboxHash));
    }

    private OrderId buy(SaleId sale, String mailboxHash, String phone, String street, String card) {
        return buy(sale, withMailboxHash(mailboxHash), phone, street, card);
    }

    private OrderId buy(SaleId sale, Client customer, String phone, String street, String card) {
        var order =
                acceptedOf(
                        customer,
                        new OrderId(
                                UUID.fromString(
                                        enter(sale, customer).expect(201).text("orderId"))));
        customer.put(
                        "/api/orders/" + order + "/fulfilment",
                        "{\"type\":\"DELIVERY\"," + address(phone, street) + "}")
                .expect(200);
        provider.paysWith(order, card);
        return shop.pay(order, customer);
    }

    private static String address(String phone, String street) {
        return "\"address\":{\"recipient\":\"Kim\",\"phone\":\"%s\",\"postalCode\":\"04524\",\"line1\":\"%s\"}"
                .formatted(phone, street);
    }

    private OrderId acceptedOf(Client customer, OrderId order) {
        shop.saga.accept(
                order,
                new PricedLine(merchant.wine, LocalizedText.of("Noon"), 9_000, 1),
                Shop.WINDOW);
        customer.awaitStatus(order, "NOTPAYED");
        return order;
    }

    private boolean isHeld(OrderId order) {
        return shop.admin.get(order).body().path("hold").asString("").equals("REVIEW");
    }

    private static TestResponse enter(SaleId sale, Client customer) {
        return customer.post("/api/sales/" + sale + "/entries");
    }
}
