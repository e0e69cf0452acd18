package com.winemall.order.orders.withdrawals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.WithdrawalStatementReceived;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.test.TestTopic;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The public withdrawal form.
@OrderServiceTest
class WithdrawalStatementIT {

    private static final String PATH = "/api/withdrawal-statements";
    private static final AtomicInteger NETWORKS = new AtomicInteger();

    @AutoClose private final Shop shop;

    @AutoClose
    private final TestTopic<WithdrawalStatementReceived> events =
            TestTopic.open(Topics.ORDER_NOTICES, WithdrawalStatementReceived.class);

    private final JdbcClient jdbc;
    private final Client sender;
    private final String email;

    WithdrawalStatementIT(InMemoryUserClient users, JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.shop = new Shop(port);
        this.sender =
                shop.visitor.with("X-Forwarded-For", "203.0.113." + NETWORKS.incrementAndGet());
        this.email = users.add(shop.customer.id(), "Ada", true).email();
    }

    @Test
    void a_match_holds_a_paid_order_once_and_neither_cancels_nor_refunds_it() {
        var order = shop.paid();

        var first = submit("no. " + order.number(), email.toUpperCase(Locale.ROOT));
        var repeated = submit(order.number(), email);

        assertThat(flagsOf(first)).containsExactly(true, true, false);
        assertThat(flagsOf(repeated)).containsExactly(true, false, false);
        assertThat(first.customerId()).isEqualTo(shop.customer.id());
        assertThat(shop.get(order).text("status")).isEqualTo("PREPARING");
        assertThat(shop.get(order).text("hold")).isEqualTo("WITHDRAWAL");
        var returns = returnsOf(order);
        assertThat(returns.at("/withdrawals")).hasSize(2);
        assertThat(returns.time("/withdrawals/0/requestedAt")).isEqualTo(first.receivedAt());
        assertThat(returns.text("/statements/0/name")).isEqualTo("Ada Lovelace");
        assertThat(shop.newStaff("CELLAR").get(returnsPath(order)).has("statements")).isFalse();

        // The customer keeps the wine, which a further statement does not undo.
        returns.at("/withdrawals")
                .forEach(it ->
                        shop.customer
                                .delete("/api/withdrawals/" + it.get("id").asString())
                                .expect(204));
        assertThat(flagsOf(submit(order.number(), email))).containsExactly(true, false, true);
        assertThat(flagsOf(submit("#" + order.number(), email)))
                .containsExactly(false, false, true);
        assertThat(shop.get(order).has("hold")).isFalse();
    }

    @Test
    void another_address_changes_nothing_until_staff_accept_it_as_of_its_receipt() {
        var order = shop.delivered();
        var support = shop.newStaff("SUPPORT");

        var statement = submit(order.number(), "other." + email);

        assertThat(flagsOf(statement)).containsExactly(true, false, true);
        assertThat(statement.customerId()).isNull();
        assertThat(returnsOf(order).at("/withdrawals")).isEmpty();
        assertThat(returnsOf(order).at("/statements")).isEmpty();
        assertThat(open()).contains(statement.statementId().toString());

        assertThat(accept(support, statement, "yesterday").invalidField()).isEqualTo("orderNumber");
        accept(shop.customer, statement, order.number()).expect(403);
        accept(support, statement, order.number()).expect(200);
        accept(support, statement, order.toString()).expect(200);

        assertThat(returnsOf(order).at("/withdrawals")).hasSize(2);
        assertThat(returnsOf(order).time("/withdrawals/1/requestedAt"))
                .isEqualTo(statement.receivedAt());
        assertThat(open()).doesNotContain(statement.statementId().toString());
    }

    @Test
    void an_unpaid_order_stays_payable_and_staff_decide() {
        var order = shop.paymentRequested();

        var statement = submit(order.number(), email);

        assertThat(flagsOf(statement)).containsExactly(true, false, true);
        assertThat(statement.orderId()).isEqualTo(order);
        accept(shop.admin, statement, order.number()).assertProblem(409, "NOT_WITHDRAWABLE");
        assertThat(shop.get(order).text("status")).isEqualTo("NOTPAYED");
        shop.admin.post(PATH + "/" + statement.statementId() + "/closure").expect(200);
        assertThat(open()).doesNotContain(statement.statementId().toString());
    }

    @Test
    void a_mailbox_gets_three_receipts_a_day() {
        var mailbox = UUID.randomUUID().toString();
        IntStream.range(0, 20)
                .forEach(n -> post(sender, "1", mailbox + "+" + n + "@example.com").expect(202));

        assertThat(events.await(20, it -> it.email().startsWith(mailbox)))
                .filteredOn(WithdrawalStatementReceived::acknowledge)
                .hasSize(3);
    }

    @Test
    void equal_statements_are_one_and_do_not_count_against_their_network() {
        var first = submit("mistyped", email);

        IntStream.range(0, 24)
                .forEach(
                        _ -> post(sender, "Mistyped ", email.toUpperCase(Locale.ROOT)).expect(202));

        assertThat(processedOf(email)).containsExactly(first.statementId());
        assertThat(submit("mistyped", "neighbour." + email).acknowledge()).isTrue();
    }

    @Test
    void an_equal_statement_counts_again_once_the_order_is_paid() {
        var order = shop.paymentRequested();
        var unpaid = submit(order.number(), email);
        post(sender, order.number(), email).expect(202);
        assertThat(processedOf(email)).containsExactly(unpaid.statementId());

        shop.pay(order);
        var paid = submit(order.number(), email);
        post(sender, order.number(), email).expect(202);

        assertThat(paid.returnsStarted()).isTrue();
        assertThat(processedOf(email)).containsExactly(unpaid.statementId(), paid.statementId());
    }

    @Test
    void a_neighbours_flood_rejects_no_withdrawal_and_is_listed_last() {
        var order = shop.paid();
        IntStream.range(0, 20).forEach(n -> post(sender, "spam " + n, "spam." + email).expect(202));

        var matching = submit(order.number(), email);
        var mistyped = submit("mistyped", "other." + email);
        post(shop.visitor.with("X-Forwarded-For", "198.51.100.7"), "1", "far." + email).expect(202);

        assertThat(flagsOf(matching)).containsExactly(true, true, false);
        assertThat(flagsOf(mistyped)).containsExactly(false, false, true);
        var ids = open();
        assertThat(ids)
                .endsWith(
                        processedOf("far." + email).getFirst().toString(),
                        mistyped.statementId().toString());
        var rest = shop.admin.get(PATH + "?after=" + ids.get(ids.size() - 2));
        assertThat(rest.at("/content").findValuesAsString("bulk")).containsExactly("true");
        assertThat(shop.admin.get(PATH + "?after=" + ids.getLast()).at("/content")).isEmpty();
    }

    @Test
    void a_retry_after_a_lost_response_gets_the_first_receipt() {
        var retrying = sender.withKey(UUID.randomUUID().toString());

        var first = post(retrying, "1", email).expect(202);

        assertThat(post(retrying, "1", email).body()).isEqualTo(first.body());
        assertThat(post(sender, " ", email).invalidField()).isEqualTo("orderNumber");
        assertThat(post(sender, "1", "ada@example").invalidField()).isEqualTo("email");
    }

    /// Also checks that the response says nothing but the time.
    private WithdrawalStatementReceived submit(String number, String address) {
        var response = post(sender, number, address).expect(202);
        assertThat(response.body().propertyNames()).containsExactly("receivedAt");
        Instant at = response.time("receivedAt");
        return events.await(it -> it.receivedAt().equals(at));
    }

    /// Returns an address's statements once all of them have been processed.
    private List<UUID> processedOf(String address) {
        var from = "from withdrawal_statement where lower(email) = lower(?)";
        await().until(() ->
                jdbc.sql("select count(due_at) " + from).param(address).query(Long.class).single()
                        == 0);
        return jdbc.sql("select id " + from + " order by id")
                .param(address)
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    private static TestResponse post(Client from, String number, String address) {
        return from.post(
                PATH,
                """
                {"name":"Ada Lovelace","orderNumber":"%s","email":"%s"}
                """
                        .formatted(number, address));
    }

    private static TestResponse accept(
            Client staff, WithdrawalStatementReceived statement, String number) {
        return staff.post(
                PATH + "/" + statement.statementId() + "/acceptance",
                "{\"orderNumber\":\"%s\"}".formatted(number));
    }

    private static List<Boolean> flagsOf(WithdrawalStatementReceived event) {
        return List.of(event.acknowledge(), event.returnsStarted(), event.needsReview());
    }

    private TestResponse returnsOf(OrderId order) {
        return shop.customer.get(returnsPath(order));
    }

    private static String returnsPath(OrderId order) {
        return "/api/orders/" + order + "/withdrawals";
    }

    private List<String> open() {
        return shop.admin.get(PATH + "?size=100").at("/content").findValuesAsString("id");
    }
}
