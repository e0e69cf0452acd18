package com.winemall.order.sales;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.order.SaleNotice.BallotEntryExcluded;
import com.winemall.contracts.order.SaleNotice.BallotEntryReadmitted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Staff who try to choose who gets the bottles of a ballot or a release.
@OrderServiceTest
class StaffInSalesIT {

    private static final String REASON = "{\"reason\":\"Same card\"}";
    private static final String CONFLICT = "CONFLICT_OF_INTEREST";

    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;

    @AutoClose
    private final TestTopic<SaleNotice> notices =
            TestTopic.open(Topics.ORDER_NOTICES, SaleNotice.class);

    StaffInSalesIT(@LocalServerPort int port, JdbcClient jdbc) {
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
    }

    @Test
    void the_time_to_pay_cannot_be_cut_and_the_winners_get_the_one_of_the_list() {
        var ballot = merchant.opened(plan().ballot(false).quantity(1));
        enter(ballot, shop.customer).expect(202);
        advance(ballot, "listClosesAt", "LISTED");

        var rejected = merchant.change(ballot, "{\"paymentWindow\":\"PT5S\"}");
        advance(ballot, "drawAt", "DRAWN");

        rejected.assertProblem(409, "TERMS_PROMISED");
        assertThat(rejected.text("term")).isEqualTo("paymentWindow");
        assertThat(shop.visitor.get(path(ballot) + "/lots").content())
                .contains("\"paymentSeconds\":86400");
        assertThat(placed(1, ballot).getFirst().paymentWindow()).isEqualTo(Duration.ofDays(1));
    }

    @Test
    void the_bottle_of_a_cancelled_winner_goes_to_the_next_place_because_the_ballot_stays_open() {
        var ballot = merchant.opened(plan().ballot(false).quantity(1));
        var entrants = Stream.generate(shop::newCustomer).limit(2).toList();
        entrants.forEach(it -> enter(ballot, it).expect(202));
        var won = drawn(ballot, 1).getFirst();

        merchant.command(ballot, "close").assertProblem(409, "TERMS_PROMISED");
        shop.admin.post(won, "cancellation").expect(202);
        shop.saga.cancel(won, CancelReason.OPERATOR);

        awaitAsTimePasses()
                .until(() -> entrants.stream().allMatch(it -> entry(ballot, it).has("orderId")));
    }

    @Test
    void a_ballot_loses_bottles_only_by_a_write_off_which_its_last_winners_see() {
        var ballot = merchant.opened(plan().ballot(false).quantity(3));
        var entrants = Stream.generate(shop::newCustomer).limit(3).toList();
        entrants.forEach(it -> enter(ballot, it).expect(202));
        advance(ballot, "listClosesAt", "LISTED");

        merchant.change(ballot, "{\"quantity\":1}").assertProblem(409, "TERMS_PROMISED");
        shop.admin
                .post(path(ballot) + "/write-offs", "{\"quantity\":2,\"reason\":\"Dropped\"}")
                .expect(200);
        advance(ballot, "drawAt", "DRAWN");

        assertThat(entrants)
                .map(it -> entry(ballot, it).at("/items/0"))
                .map(it ->
                        "%s won %s, lost %d"
                                .formatted(
                                        it.path("place"), it.path("won"), it.path("lost").asInt(0)))
                .containsExactlyInAnyOrder("1 won 1, lost 0", "2 won 0, lost 1", "3 won 0, lost 1");
    }

    @Test
    void an_exclusion_has_a_reason_and_its_customer_is_notified_while_it_can_be_revoked() {
        var ballot = merchant.opened(plan().ballot(false).withReview());
        enter(ballot, shop.customer).expect(202);
        var exclusion = exclusion(ballot, shop.customer);

        assertThat(shop.admin.put(exclusion, "").invalidField()).isEqualTo("body");
        assertThat(shop.admin.put(exclusion, "{\"reason\":\" \"}").invalidField())
                .isEqualTo("reason");
        shop.admin.put(exclusion, REASON).expect(204);
        shop.admin.put(exclusion, REASON).expect(204);
        assertThat(entry(ballot, shop.customer).text("exclusionReason")).isEqualTo("Same card");
        merchant.reach(ballot, "exclusionsUntil");
        shop.admin.delete(exclusion).expect(204);
        shop.admin.put(exclusion, REASON).assertProblem(409, "WRONG_STATUS");

        assertThat(entry(ballot, shop.customer).has("excluded")).isFalse();
        notices.await(1, it -> it instanceof BallotEntryReadmitted && it.saleId().equals(ballot));
        assertThat(notices.messages())
                .filteredOn(it -> it instanceof BallotEntryExcluded && it.saleId().equals(ballot))
                .extracting("customerId", "reason", "until")
                .containsExactly(
                        tuple(
                                shop.customer.id(),
                                "Same card",
                                merchant.timeOf(ballot, "listClosesAt")));
    }

    @Test
    void an_exclusion_loses_its_reason_with_the_account(@Autowired JdbcClient jdbc) {
        var ballot = merchant.opened(plan().ballot(false).withReview());
        enter(ballot, shop.customer).expect(202);
        shop.admin.put(exclusion(ballot, shop.customer), REASON).expect(204);
        var reasons =
                jdbc.sql("select count(exclusion_reason) from ballot_entry where offer_id = ?")
                        .param(ballot.value());
        assertThat(reasons.query(Long.class).single()).isOne();

        try (var users = TestTopic.open(Topics.USER_EVENTS)) {
            users.send(new CustomerDeleted(shop.customer.id(), 2, TestClock.now()));
        }

        await().until(() -> reasons.query(Long.class).single() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CELLAR", "SUPPORT", "ACCOUNTING", "ADMIN"})
    void staff_cannot_enter_a_ballot(String role) {
        var ballot = merchant.opened(plan().ballot(false));
        var user = shop.newStaff(role);

        enter(ballot, user).assertProblem(403, CONFLICT);

        user.get(path(ballot) + "/entries/me").expect(404);
    }

    @Test
    void staff_cannot_enter_a_ballot_with_the_token_of_a_customer() {
        var ballot = merchant.opened(plan().ballot(false));
        var user = Client.newPerson(shop.admin.port(), TestTokens::staffWithoutRole);

        enter(ballot, user).assertProblem(403, CONFLICT);
    }

    @Test
    void an_entrant_who_joins_the_staff_decides_only_after_withdrawing() {
        var ballot = merchant.opened(plan().ballot(false).withReview());
        var support = hiredAfterEntering(ballot, "SUPPORT");
        var rival = exclusion(ballot, shop.customer);
        enter(ballot, shop.customer).expect(202);

        support.put(rival, REASON).assertProblem(403, CONFLICT);
        support.put(rival.replace("sales/", "sales/%20"), REASON).assertProblem(403, CONFLICT);
        assertThat(entry(ballot, shop.customer).has("excluded")).isFalse();

        support.delete(path(ballot) + "/entries/me").expect(204);
        support.put(rival, REASON).expect(204);
    }

    @Test
    void an_entrant_cannot_keep_a_bank_transfer_from_the_order_of_a_rival(
            @Autowired JdbcClient jdbc) {
        var ballot = merchant.opened(plan().ballot(false).quantity(2));
        var entrant = hiredAfterEntering(ballot, "SUPPORT");
        enter(ballot, shop.customer).expect(202);
        drawn(ballot, 2);
        var transfer = UUID.randomUUID();
        jdbc.sql(
                        """
                        insert into bank_transfer (id, booked_on, amount, currency, payer, remittance, text_hash, order_numbers,
                                                   state, order_id, matched_by, customer_id, uploaded_by, uploaded_at)
                        values (?, current_date, 9000, 'KRW', '', '', '', '', 'MATCHED', ?, 'REFERENCE', ?, 'Staff', now())
                        """)
                .params(
                        transfer,
                        orderOf(ballot, shop.customer).value(),
                        shop.customer.id().value())
                .update();
        var dismissal = "{\"ids\":[\"%s\"]}".formatted(transfer);

        var assigned =
                entrant.post(
                        "/api/bank-transfers/" + transfer + "/assignment",
                        "{\"orderId\":\"%s\"}".formatted(shop.paymentRequested()));
        var dismissed = entrant.post("/api/bank-transfers/dismissals", dismissal);
        var byColleague = shop.admin.post("/api/bank-transfers/dismissals", dismissal);

        assigned.assertProblem(403, CONFLICT);
        assertThat(dismissed.values("result")).containsExactly(CONFLICT);
        assertThat(byColleague.values("result")).containsExactly("DONE");
    }

    @Test
    void an_administrator_who_has_entered_decides_neither_about_the_ballot_nor_about_its_orders() {
        var ballot = merchant.opened(plan().ballot(false).quantity(2));
        var entrant = hiredAfterEntering(ballot, "ADMIN");
        enter(ballot, shop.customer).expect(202);
        drawn(ballot, 2);
        var own = orderOf(ballot, entrant);
        var rivals = orderOf(ballot, shop.customer);

        assertThat(
                        List.of(
                                entrant.patch(path(ballot), "{\"quantity\":3}"),
                                entrant.post(path(ballot) + "/close"),
                                entrant.post(path(ballot) + "/write-offs", "{}"),
                                entrant.post(path(ballot) + "/cancellation", "{}"),
                                entrant.post(rivals, "cancellation"),
                                entrant.post(rivals, "refunds", Shop.refundOf(1)),
                                entrant.post(rivals, "clearance"),
                                entrant.put("/api/orders/" + rivals + "/address", "{}"),
                                entrant.post("/repairs/orders/" + rivals + "/end", "{}"),
                                entrant.post(own, "clearance"),
                                entrant.put("/api/orders/" + own + "/deadline", "{}")))
                .allSatisfy(it -> it.assertProblem(403, CONFLICT));

        entrant.post(shop.pay(rivals), "shipment", Shop.PARCEL).expect(200);
        entrant.post(own, "cancellation").expect(202);
    }

    @Test
    void staff_wait_in_a_release_or_decide_about_it_whichever_came_first() {
        var release = merchant.opened(plan().quantity(1).withWaitlist());
        var waiting = shop.newStaff("SUPPORT");
        var deciding = shop.newStaff("SUPPORT");
        enter(release, shop.customer).expect(201);
        enter(release, waiting).expect(202);
        var order = accepted(1, release).getFirst();

        await().until(() -> waiting.post(order, "clearance").status() == 403);
        waiting.post(order, "cancellation").assertProblem(403, CONFLICT);
        merchant.change(release, "{\"paymentWindow\":\"PT5S\"}")
                .assertProblem(409, "TERMS_PROMISED");
        deciding.post(order, "cancellation").expect(202);
        enter(release, deciding).assertProblem(403, CONFLICT);
    }

    @Test
    void a_ballot_prevents_an_erasure_from_the_entry_until_its_withdrawal() {
        var ballot = merchant.opened(plan().ballot(false));
        enter(ballot, shop.customer).expect(202);

        assertThat(runningSalesOf(shop.customer)).isEqualTo("[\"" + ballot + "\"]");
        assertThat(runningSalesOf(shop.newCustomer())).isEqualTo("[]");

        shop.customer.delete(path(ballot) + "/entries/me").expect(204);
        assertThat(runningSalesOf(shop.customer)).isEqualTo("[]");
    }

    @Test
    void a_running_release_prevents_the_erasure_of_its_buyers_and_its_waitlist() {
        var release = merchant.opened(plan().quantity(1).withWaitlist());
        var waiting = shop.newCustomer();
        enter(release, shop.customer).expect(201);
        enter(release, waiting).expect(202);
        shop.pay(accepted(1, release).getFirst());

        await().until(() -> runningSalesOf(waiting).contains(release.toString()));
        assertThat(runningSalesOf(shop.customer)).contains(release.toString());

        merchant.command(release, "close");
        merchant.awaitStored(release, "CLOSED");
        assertThat(runningSalesOf(waiting)).isEqualTo("[]");
        assertThat(runningSalesOf(shop.customer)).isEqualTo("[]");
    }

    private String runningSalesOf(Client customer) {
        return shop.visitor
                .asService()
                .get("/lookups/customers/" + customer.id() + "/running-sales")
                .expect(200)
                .content();
    }

    private Client hiredAfterEntering(SaleId ballot, String role) {
        var user = shop.newStaff(role);
        enter(ballot, shop.as(user.id())).expect(202);
        return user;
    }

    private void advance(SaleId ballot, String term, String stage) {
        merchant.reach(ballot, term);
        merchant.awaitStage(ballot, stage);
    }

    /// Returns the orders of the winners, which then wait for their payments.
    private List<OrderId> drawn(SaleId ballot, int winners) {
        advance(ballot, "listClosesAt", "LISTED");
        advance(ballot, "drawAt", "DRAWN");
        return accepted(winners, ballot);
    }

    private List<OrderId> accepted(int count, SaleId sale) {
        var orders = placed(count, sale).stream().map(OrderPlaced::orderId).toList();
        for (var order : orders) {
            shop.saga.accept(
                    order,
                    new PricedLine(merchant.wine, LocalizedText.of("Rare"), 9_000, 1),
                    Shop.WINDOW);
            shop.admin.awaitStatus(order, "NOTPAYED");
        }
        return orders;
    }

    private List<OrderPlaced> placed(int count, SaleId sale) {
        return shop.saga.await(count, OrderPlaced.class, it -> sale.equals(it.saleId()));
    }

    private static OrderId orderOf(SaleId sale, Client entrant) {
        return new OrderId(UUID.fromString(entry(sale, entrant).text("orderId")));
    }

    private static TestResponse enter(SaleId sale, Client entrant) {
        return entrant.post(path(sale) + "/entries");
    }

    private static TestResponse entry(SaleId sale, Client entrant) {
        return entrant.get(path(sale) + "/entries/me").expect(200);
    }

    private static String exclusion(SaleId ballot, Client entrant) {
        return path(ballot) + "/exclusions/" + entrant.id();
    }

    private static String path(SaleId sale) {
        return "/api/sales/" + sale;
    }
}
