package com.winemall.order.sales;

import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jwt.SignedJWT;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.contracts.topic.Topics;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.order.Concurrently;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.sales.ballot.BallotRepository;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.text.ParseException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// A ballot from its first entry to the next lot, in the real tables.
@OrderServiceTest
class BallotIT {

    private static final String REASON = "{\"reason\":\"Same card\"}";

    private final JdbcClient jdbc;
    private final HeldBeacon beacon;
    private final BallotRepository ballots;
    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;

    @AutoClose
    private final TestTopic<SaleNotice> notices =
            TestTopic.open(Topics.ORDER_NOTICES, SaleNotice.class);

    BallotIT(
            @LocalServerPort int port,
            JdbcClient jdbc,
            HeldBeacon beacon,
            BallotRepository ballots) {
        this.jdbc = jdbc;
        this.beacon = beacon;
        this.ballots = ballots;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
    }

    @Test
    void the_list_closes_before_the_beacon_and_unpaid_bottles_go_to_the_next_lot() {
        var second = new ProductId(UUID.randomUUID());
        merchant.warehouse.has(second, 1);
        var both =
                "{\"items\":[{\"productId\":\"%s\",\"quantity\":1},{\"productId\":\"%s\",\"quantity\":1}]}"
                        .formatted(merchant.wine, second);
        var ballot = merchant.created(plan().ballot(true).withReview());
        var path = "/api/sales/" + ballot;
        merchant.change(ballot, both).expect(200);
        shop.customer.post(path + "/entries").assertProblem(409, "SALE_NOT_OPEN");
        merchant.command(ballot, "open").expect(200);
        var entrants = Stream.generate(shop::newCustomer).limit(3).toList();
        for (var entrant : entrants) {
            await().until(() -> entrant.post(path + "/entries", both).status() == 202);
        }
        var excluded = shop.customer;
        var exclusion = path + "/exclusions/" + excluded.id();
        shop.admin.put(exclusion, REASON).expect(404);
        excluded.post(path + "/entries", both).expect(202);
        shop.admin.put(exclusion, REASON).expect(204);
        excluded.delete(exclusion).expect(403);
        assertThat(excluded.get(path + "/entries/me").at("actions").findValuesAsString("allowed"))
                .containsExactly("true", "true");
        excluded.delete(path + "/entries/me").expect(204);
        excluded.get(path + "/entries/me").expect(404);
        excluded.post(path + "/entries").expect(202);
        shop.visitor.get(path + "/lots").expect(409);

        merchant.reach(ballot, "listClosesAt");
        merchant.awaitStage(ballot, "LISTED");

        var list = shop.visitor.get(path + "/lots").expect(200);
        assertThat(list.content())
                .hasLineCount(5)
                .containsOnlyOnce("[1,0],\"acceptsFewer\":false,\"state\":\"EXCLUDED\"");
        assertThat(list.header("Cache-Control")).contains("public");
        shop.visitor.with("If-None-Match", list.header("ETag")).get(path + "/lots").expect(304);
        excluded.delete(path + "/entries/me").assertProblem(409, "SALE_CLOSED");
        assertThat(excluded.get(path + "/entries/me").at("actions").findValuesAsString("reason"))
                .containsExactly("SALE_CLOSED", "SALE_CLOSED");
        shop.admin.delete(exclusion).expect(409);

        shop.newCustomer().get(path + "/entries/me?optional=true").expect(204);
        merchant.reach(ballot, "drawAt");
        merchant.awaitStage(ballot, "AWAITING_BEACON");
        shop.visitor.get(path + "/admissions").expect(409);
        beacon.publish();
        merchant.awaitStage(ballot, "DRAWN");

        var byOutcome =
                entrants.stream()
                        .collect(
                                Collectors.groupingBy(
                                        it -> it.get(path + "/entries/me").text("outcome")));
        assertThat(byOutcome.get("ADMITTED")).hasSize(2);
        var loser = byOutcome.get("WAITLISTED").getFirst();
        var result = shop.visitor.get(path + "/admissions").expect(200).content();
        assertThat(result)
                .hasLineCount(3)
                .contains(Lottery.hash(list.content().lines().toList().getLast()));
        assertThat(loser.get(path + "/entries/me").at("items"))
                .hasSize(2)
                .allMatch(it -> it.path("place").asInt() > 1);
        loser.get(path + "/lots/me").expect(200);

        var orders =
                shop.saga.await(2, OrderEvent.OrderPlaced.class, it -> ballot.equals(it.saleId()));
        for (var order : orders) {
            var wine = order.lines().getFirst().productId();
            shop.saga.accept(
                    order.orderId(),
                    new PricedLine(wine, LocalizedText.of("Rare"), 9_000, 1),
                    Shop.WINDOW);
        }
        try (var replies = TestTopic.open(Topics.ORDER_REPLIES)) {
            orders.forEach(it ->
                    replies.send(
                            new CustomerNotified(
                                    new CommandId(it.orderId() + "/notified"),
                                    it.orderId(),
                                    TestClock.now())));
        }
        assertThat(
                        awaitAsTimePasses()
                                .until(
                                        () -> noticesOf(ballot, SaleNotice.BallotLost.class),
                                        it -> it.size() >= 2))
                .extracting(SaleNotice::customerId)
                .containsExactlyInAnyOrder(loser.id(), excluded.id());
        merchant.command(ballot, "pause").expect(404);

        var given = orders.getFirst();
        shop.as(given.customerId()).post(given.orderId(), "cancellation").expect(202);
        shop.saga.cancel(given.orderId(), CancelReason.CUSTOMER_REQUEST);
        awaitAsTimePasses()
                .until(() -> loser.get(path + "/entries/me").text("outcome"), "ADMITTED"::equals);

        assertThat(shop.visitor.get(path + "/admissions").content()).isEqualTo(result);
        assertThat(shop.admin.get(path + "/winners").expect(200).at("/content"))
                .hasSize(3)
                .filteredOn(it ->
                        it.path("productId")
                                .asString()
                                .equals(given.lines().getFirst().productId().toString()))
                .map(it -> it.path("customerId").asString() + it.path("orderStatus").asString())
                .containsExactly(given.customerId() + "CANCELLED", loser.id() + "PENDING");
        assertThat(shop.admin.get(path + "/winners?size=1").number("/page/totalElements"))
                .isEqualTo(3);
        loser.get(path + "/winners").expect(403);
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains("BALLOT"));
        var forgery = "update ballot_entry set withdrawn = not withdrawn where customer_id = ?";
        jdbc.sql(forgery).param(loser.id().value()).update();
        var broken = shop.brokenChecks();
        jdbc.sql(forgery).param(loser.id().value()).update();
        assertThat(broken).anyMatch(it -> it.contains("BALLOT_WITHIN_LIMITS"));
    }

    @Test
    void the_outcomes_follow_the_orders_also_after_the_end_and_the_audit_compares_them() {
        var ballot = merchant.opened(plan().ballot(false).quantity(3).perCustomer(3));
        var path = "/api/sales/" + ballot;
        shop.customer.post(path + "/entries", "{\"quantity\":3}").expect(202);
        shop.visitor.get(path + "/outcomes").assertProblem(409, "WRONG_STATUS");
        merchant.reach(ballot, "drawAt");
        merchant.awaitStage(ballot, "DRAWN");
        var order =
                shop.saga
                        .await(1, OrderEvent.OrderPlaced.class, it -> ballot.equals(it.saleId()))
                        .getFirst()
                        .orderId();
        shop.saga.accept(
                order,
                new PricedLine(merchant.wine, LocalizedText.of("Rare"), 9_000, 3),
                Shop.WINDOW);
        var first = shop.visitor.get(path + "/outcomes").expect(200);
        var result = shop.visitor.get(path + "/admissions").content().lines().toList();
        assertThat(first.content()).hasLineCount(1).contains(Lottery.hash(result.getLast()));
        assertThat(first.header("Cache-Control")).contains("no-cache");
        var known = shop.visitor.with("If-None-Match", first.header("ETag"));
        known.get(path + "/outcomes").expect(304);
        shop.admin.awaitStatus(order, "NOTPAYED");
        shop.admin.post(order, "cancellation", Shop.linesOf(new OrderLine(merchant.wine, 1)));
        shop.saga.settleStock(shop.saga.await(order, OrderEvent.OrderAdjusted.class));
        shop.pay(order);
        merchant.command(ballot, "close").expect(200);
        var step = jdbc.sql("select step from ballot where offer_id = ?").param(ballot.value());
        awaitAsTimePasses().until(() -> step.query(String.class).single(), "DONE"::equals);

        shop.admin.post(order, "cancellation").expect(202);
        shop.saga.cancel(order, CancelReason.OPERATOR);

        var outcomes =
                await().until(
                                () -> shop.visitor.get(path + "/outcomes").content(),
                                it -> it.contains("\"units\":2,\"by"));
        assertThat(outcomes).startsWith(first.content());
        assertThat(outcomes.lines().map(JsonMapper.shared()::readTree))
                .map(it ->
                        it.path("event").asString() + it.path("units") + it.path("by").asString(""))
                .containsExactly(
                        "ORDERED3",
                        "CANCELLED1STAFF",
                        "PAID2",
                        "CLOSED0",
                        "SHELVED1",
                        "CANCELLED2STAFF",
                        "SHELVED2");
        known.get(path + "/outcomes").expect(200);
        TestClock.RUNNING.advance(Duration.ofMinutes(2));
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains("BALLOT_OUTCOMES"));
        var forgery =
                "update ballot_file set file = ? where offer_id = ? and file = ? and part = 2";
        jdbc.sql(forgery).params("HIDDEN", ballot.value(), "OUTCOMES").update();
        var broken = shop.brokenChecks();
        jdbc.sql(forgery).params("OUTCOMES", ballot.value(), "HIDDEN").update();
        assertThat(broken).anyMatch(it -> it.contains("BALLOT_OUTCOMES_MATCH_ORDERS"));
    }

    @Test
    void the_database_scores_valid_entries_page_by_page() {
        var ballot = merchant.opened(plan().ballot(false));
        jdbc.sql(
                        """
                        insert into ballot_entry (offer_id, customer_id, person, units, accepts_fewer,
                                                  withdrawn, excluded_by, excluded_at, entered_at)
                        select ?, gen_random_uuid(), n, array[n], false, n = 6, case n when 7 then 'Ann' end,
                               case n when 7 then now() end, now()
                        from generate_series(0, 7) as n
                        """)
                .param(ballot.value())
                .update();
        var records = ballots.recordsOf(ballot);

        assertThat(records.scoreLots(ballot, 0, "seed", 0, 3)).isEqualTo(3);
        assertThat(records.scoreLots(ballot, 0, "seed", 3, 3)).isEqualTo(2);

        var lots = records.lots(ballot, "", 10);
        assertThat(lots).extracting(BallotLot::place).containsExactly(1, 2, 3, 4, 5);
        assertThat(lots).extracting(BallotLot::units).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
        assertThat(lots).allMatch(it -> it.score().equals(Lottery.hash("seed:" + it.units())));
        cancelSale("/api/sales/" + ballot);
    }

    @Test
    void each_entry_around_the_closing_is_in_the_list_or_was_rejected() {
        var ballot = merchant.opened(plan().ballot(false));
        var path = "/api/sales/" + ballot;
        shop.customer.post(path + "/entries").expect(202);
        var hasBegun = new CountDownLatch(8);
        var accepted =
                inBackground(() -> Concurrently.atOnce(4, _ -> enterUntilRejected(path, hasBegun)));
        await().until(() -> hasBegun.getCount() == 0);

        merchant.reach(ballot, "listClosesAt");

        merchant.awaitStage(ballot, "LISTED");
        assertThat(merchant.view(ballot).body().at("/ballot/entries").asLong())
                .isEqualTo(accepted.join().stream().reduce(1L, Long::sum));
        cancelSale(path);
    }

    @Test
    void a_ballot_with_entrants_ends_early_only_by_notifying_them() {
        var ballot = merchant.opened(plan().ballot(false));
        var path = "/api/sales/" + ballot;
        shop.customer.post(path + "/entries").expect(202);

        merchant.command(ballot, "close").assertProblem(409, "WRONG_STATUS");
        merchant.delete(ballot).assertProblem(409, "SALE_HAS_CUSTOMERS");
        cancelSale(path);

        assertThat(notices.await(2, it -> it.customerId().equals(shop.customer.id())))
                .hasOnlyElementsOfTypes(
                        SaleNotice.BallotEntered.class, SaleNotice.SaleCancelled.class)
                .hasAtLeastOneElementOfType(SaleNotice.SaleCancelled.class);
    }

    @Test
    void each_change_of_an_entry_is_confirmed_once_and_its_receipt_outlives_a_deleted_lot()
            throws ParseException {
        var ballot = merchant.opened(plan().ballot(false));
        var path = "/api/sales/" + ballot;
        var cheated = shop.customer;
        var other = shop.newCustomer();
        cheated.post(path + "/entries").expect(202);
        cheated.post(path + "/entries").expect(202);
        cheated.delete(path + "/entries/me").expect(204);
        cheated.delete(path + "/entries/me").expect(204);
        cheated.post(path + "/entries").expect(202);
        cheated.post(path + "/entries", "{\"acceptsFewer\":true}").expect(202);
        other.post(path + "/entries").expect(202);
        jdbc.sql("delete from ballot_entry where customer_id = ?")
                .param(cheated.id().value())
                .update();

        merchant.reach(ballot, "listClosesAt");

        var listed =
                awaitAsTimePasses()
                        .until(
                                () -> noticesOf(ballot, SaleNotice.BallotListed.class),
                                it -> !it.isEmpty());
        var hash =
                Lottery.hash(shop.visitor.get(path + "/lots").content().lines().toList().getLast());
        assertThat(listed).extracting(SaleNotice::customerId).containsExactly(other.id());
        assertThat(listed.getFirst().receipt())
                .isEqualTo(merchant.view(ballot).body().at("/ballot/listReceipt").asString());
        assertThat(claimsOf(listed.getFirst().receipt()))
                .isEqualTo(Map.of("pool", ballot.toString(), "listHash", hash));
        var notified =
                notices.await(4, it -> it.customerId().equals(cheated.id())).stream()
                        .sorted(Comparator.comparing(SaleNotice::ticket))
                        .toList();
        assertThat(notified)
                .hasExactlyElementsOfTypes(
                        SaleNotice.BallotEntered.class,
                        SaleNotice.BallotEntryWithdrawn.class,
                        SaleNotice.BallotEntered.class,
                        SaleNotice.BallotEntered.class);
        assertThat(claimsOf(((SaleNotice.BallotEntered) notified.getLast()).receipt()))
                .containsEntry("sub", cheated.id().toString())
                .containsEntry("acceptsFewer", true);
        cancelSale(path);
    }

    @Test
    void a_server_that_cannot_verify_a_known_round_plans_only_ballots_without_the_beacon() {
        beacon.isBroken = true;
        try {
            assertThat(shop.admin.post("/api/sales", plan().ballot(true).json()).invalidField())
                    .isEqualTo("ballot.usesBeacon");
            merchant.delete(merchant.created(plan().ballot(false))).expect(204);
        } finally {
            beacon.isBroken = false;
        }
    }

    @Test
    void plans_and_entries_are_checked() {
        assertThat(
                        shop.admin
                                .post("/api/sales", plan().ballot(false).withWaitlist().json())
                                .invalidField())
                .isEqualTo("kind");
        assertThat(
                        shop.admin
                                .post(
                                        "/api/sales",
                                        plan().ballot(false)
                                                .endsAt(TestClock.now().plusSeconds(800))
                                                .json())
                                .invalidField())
                .isEqualTo("ballot.drawAt");
        var path =
                "/api/sales/"
                        + merchant.opened(plan().ballot(false).safeguard("boughtBefore", true));

        assertThat(shop.customer.post(path + "/entries", "{\"quantity\":2}").invalidField())
                .isEqualTo("quantity");
        assertThat(shop.customer.post(path + "/entries").code()).isEqualTo("INELIGIBLE");
    }

    /// @param entries is counted down by each accepted entry
    /// @return how many entries were accepted
    private long enterUntilRejected(String path, CountDownLatch entries) {
        long accepted = 0;
        var response = shop.newCustomer().post(path + "/entries");
        while (response.status() == 202) {
            accepted++;
            entries.countDown();
            response = shop.newCustomer().post(path + "/entries");
        }
        response.expect(409);
        return accepted;
    }

    private <N extends SaleNotice> List<N> noticesOf(SaleId ballot, Class<N> type) {
        return notices.messages().stream()
                .filter(it -> it.saleId().equals(ballot))
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private static Map<String, Object> claimsOf(String receipt) throws ParseException {
        return SignedJWT.parse(receipt).getJWTClaimsSet().getClaims();
    }

    private void cancelSale(String path) {
        shop.admin.post(path + "/cancellation", "{\"message\":\"Corked.\"}").expect(200);
    }
}
