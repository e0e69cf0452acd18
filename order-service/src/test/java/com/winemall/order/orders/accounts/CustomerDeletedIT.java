package com.winemall.order.orders.accounts;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.Contact;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.StoredText;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

@OrderServiceTest
class CustomerDeletedIT {

    private final JdbcClient jdbc;
    private final FormerCustomerCleanupJob customers;
    @AutoClose private final Shop shop;

    CustomerDeletedIT(
            JdbcClient jdbc, FormerCustomerCleanupJob customers, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.customers = customers;
        this.shop = new Shop(port);
    }

    @Test
    void unpaid_orders_end_and_only_contracts_keep_their_address() {
        var unpaid = orderToAddress();
        var contract = orderToAddress();
        wasPaid(contract);
        assertThat(shop.get(contract).text("termsVersion")).isEqualTo("template");

        try (TestTopic<UserEvent> users = TestTopic.open(Topics.USER_EVENTS)) {
            users.send(new CustomerDeleted(shop.customer.id(), 3, TestClock.now()));
        }

        shop.customer.awaitStatus(unpaid, "CANCELLED");
        shop.customer.awaitStatus(contract, "CANCELLED");
        customers.deletePersonalData();
        assertThat(shop.get(unpaid).has("fulfilment")).isFalse();
        assertThat(shop.get(contract).has("fulfilment")).isTrue();
        assertThat(
                        jdbc.sql(
                                        "select id from customer_order where customer_id = :id and fulfilment ->> 'note' is not null")
                                .param("id", shop.customer.id().value())
                                .query(UUID.class)
                                .list())
                .containsExactly(contract.value());

        jdbc.sql(
                        """
                        update customer_order
                        set updated_at = updated_at - interval '5 years 2 days'
                        where id = :id
                        """)
                .param("id", contract.value())
                .update();
        customers.deletePersonalData();
        assertThat(shop.get(contract).has("fulfilment")).isFalse();
        jdbc.sql("delete from payment where order_id = :id").param("id", contract.value()).update();
    }

    @Test
    void the_orders_of_customers_deleted_earlier_are_read_by_the_job_only(
            @Autowired TransactionOperations transaction) {
        var order = orderToAddress();
        jdbc.sql("insert into former_customer (customer_id, deleted_at) values (:id, :now)")
                .param("now", utc(TestClock.now()))
                .param("id", shop.customer.id().value())
                .update();

        var another = new CustomerDeleted(new CustomerId(UUID.randomUUID()), 3, TestClock.now());
        transaction.executeWithoutResult(_ -> customers.handle(List.of(another)));

        var afterPoll = shop.get(order).text("status");
        customers.cancelOrders();

        assertThat(afterPoll).isEqualTo("NOTPAYED");
        assertThat(shop.get(order).text("status")).isEqualTo("CANCELLED");
    }

    @Test
    void staff_can_reach_a_former_customer_until_a_rejected_refund_is_paid(
            @Autowired InMemoryPaymentProvider provider) {
        var order = shop.paid();
        provider.respondToRefunds(order, new PaymentProvider.RefundFailed("the card is closed"));

        deleteAccount();
        shop.awaitRefunds(order, "FAILED");
        customers.deletePersonalData();

        assertThat(contact().expect(200).text("email")).isEqualTo("kim@example.test");
        shop.newStaff("CELLAR")
                .get("/api/customers/" + shop.customer.id() + "/contact")
                .expect(403);

        shop.admin
                .post(
                        "/api/payments/refunds/" + order + "/settlement",
                        "{\"settlement\":\"Bank transfer\"}")
                .expect(200);
        customers.deletePersonalData();

        contact().expect(404);
    }

    @Test
    void the_words_that_staff_typed_for_a_refund_are_erased_with_the_account() {
        var order = shop.delivered();
        shop.admin
                .post(
                        order,
                        "refunds",
                        "{\"reason\":\"Kim called\",\"message\":\"Dear Kim\",\"amount\":1000,\"restock\":false}")
                .expect(201);
        shop.awaitRefunds(order, "REFUNDED");
        var refunds = "/api/orders/" + order + "/refunds";
        customers.deletePersonalData();
        assertThat(shop.admin.get(refunds).body().toString()).contains("Kim called", "Dear Kim");

        deleteAccount();

        await().untilAsserted(() ->
                assertThat(shop.admin.get(refunds).body().toString())
                        .contains("1000")
                        .doesNotContain("Kim"));

        assertThat(
                        shop.visitor
                                .asService()
                                .post(
                                        "/lookups/deleted-customers",
                                        "[\"%s\",\"%s\"]"
                                                .formatted(shop.customer.id(), shop.admin.id()))
                                .content())
                .isEqualTo("[\"" + shop.customer.id() + "\"]");
    }

    @Test
    void a_note_stays_until_the_order_has_left_and_a_later_reason_is_erased_too() {
        var delivered = shop.delivered();
        var open = shop.paid();
        for (var order : List.of(delivered, open)) {
            shop.admin.post(order, "notes", "{\"text\":\"Kim called\"}").expect(201);
        }
        jdbc.sql("insert into former_customer (customer_id, deleted_at) values (?, ?)")
                .params(shop.customer.id().value(), utc(TestClock.now()))
                .update();
        customers.deletePersonalData();
        assertThat(notesOn(delivered)).doesNotContain("Kim");
        assertThat(notesOn(open)).contains("Kim called");

        shop.admin.post(
                open, "cancellation", "{\"reason\":\"Kim moved\",\"message\":\"Dear Kim\"}");
        assertThat(shop.admin.get("/api/orders/" + open).content())
                .contains("Kim moved", "Dear Kim");
        customers.deletePersonalData();

        assertThat(shop.admin.get("/api/orders/" + open).content())
                .doesNotContain("Kim moved", "Dear Kim");
        assertThat(notesOn(open)).doesNotContain("Kim");
    }

    @Test
    void an_order_that_is_claimed_during_the_erasure_keeps_its_notes(
            @Autowired TransactionOperations transaction) {
        var claimed = shop.delivered();
        var unclaimed = shop.delivered();
        for (var order : List.of(claimed, unclaimed)) {
            shop.admin.post(order, "notes", "{\"text\":\"Kim called\"}").expect(201);
        }
        jdbc.sql(
                        "update customer_order set updated_at = updated_at - interval '5 years 2 days' where customer_id = ?")
                .param(shop.customer.id().value())
                .update();

        var erasure =
                new FutureTask<>(
                        () -> {
                            jdbc.sql(
                                            "insert into former_customer (customer_id, deleted_at) values (?, ?)")
                                    .params(shop.customer.id().value(), utc(TestClock.now()))
                                    .update();
                            customers.deletePersonalData();
                        },
                        true);
        transaction.executeWithoutResult(_ -> {
            jdbc.sql("update customer_order set customer_id = ? where id = ?")
                    .params(UUID.randomUUID(), claimed.value())
                    .update();
            Thread.startVirtualThread(erasure);
            await().pollInSameThread().until(this::blocksAnotherTransaction);
        });

        assertThat(erasure).succeedsWithin(Duration.ofSeconds(30));
        assertThat(notesOn(claimed)).contains("Kim called");
        assertThat(notesOn(unclaimed)).doesNotContain("Kim called");
    }

    @Test
    void no_contact_is_kept_of_a_customer_who_is_owed_nothing() {
        shop.delivered();
        var unpaid = shop.paymentRequested();

        deleteAccount();

        shop.customer.awaitStatus(unpaid, "CANCELLED");
        contact().expect(404);
    }

    @Test
    void no_table_keeps_the_street_of_an_order_that_was_never_paid() {
        var street = "Street " + UUID.randomUUID();
        var body =
                """
                {"lines":%s,
                 "fulfilment":{"type":"DELIVERY","address":{
                   "recipient":"Kim","phone":"010-2345-6789","postalCode":"04524",
                   "line1":"%s","country":"KR"}}}
                """
                        .formatted(JsonMapper.shared().writeValueAsString(Shop.LINES), street);
        var placing = shop.customer.withKey("once");
        var order = shop.accept(placing.post("/api/orders", body).expect(202).orderId());
        assertThat(StoredText.tablesWith(street, jdbc)).contains("idempotency_key");

        deleteAccount();
        shop.customer.awaitStatus(order, "CANCELLED");
        customers.deletePersonalData();

        assertThat(StoredText.tablesWith(street, jdbc)).isEmpty();
        placing.post("/api/orders", body).expect(422);
    }

    @Test
    void only_the_spending_of_a_deleted_account_is_deleted() {
        var staying = UUID.randomUUID();
        var both = List.of(shop.customer.id().value(), staying);
        both.forEach(id ->
                jdbc.sql("insert into customer_spending values (?, false, 1, now())")
                        .param(id)
                        .update());

        deleteAccount();

        await().untilAsserted(() -> {
            customers.deletePersonalData();
            assertThat(
                            jdbc.sql(
                                            "select customer_id from customer_spending where customer_id in (:ids)")
                                    .param("ids", both)
                                    .query(UUID.class)
                                    .list())
                    .containsExactly(staying);
        });
    }

    private boolean blocksAnotherTransaction() {
        return jdbc.sql(
                        "select exists (select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid)))")
                .query(Boolean.class)
                .single();
    }

    private String notesOn(OrderId order) {
        return shop.admin.get("/api/orders/" + order + "/notes").expect(200).body().toString();
    }

    private void deleteAccount() {
        var contact = new Contact("kim@example.test", "Kim", "ko");
        try (TestTopic<UserEvent> users = TestTopic.open(Topics.USER_EVENTS)) {
            users.send(new CustomerDeleted(shop.customer.id(), 3, TestClock.now(), contact));
        }
    }

    private TestResponse contact() {
        return shop.admin.get("/api/customers/" + shop.customer.id() + "/contact");
    }

    private OrderId orderToAddress() {
        var checkout =
                """
                ,"termsVersion":"template",
                "fulfilment":{"type":"DELIVERY","note":"Ring","address":{
                  "recipient":"Kim","phone":"010-2345-6789","postalCode":"04524",
                  "line1":"1 Sejong-daero","country":"KR"}}
                """;
        return shop.accept(shop.order(checkout).orderId());
    }

    private void wasPaid(OrderId order) {
        jdbc.sql(
                        """
                        insert into payment (
                            order_id, amount, status, attempt, authorize_until, captured_at,
                            updated_at)
                        values (:id, 0, 'RETURNED', 1, :now, :now, :now)
                        """)
                .param("now", utc(TestClock.now()))
                .param("id", order.value())
                .update();
    }
}
