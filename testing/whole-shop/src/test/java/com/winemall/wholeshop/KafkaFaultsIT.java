package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.client.SignUpClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// "Kafka data loss" and "Consumer offsets reset" of `docs/operations/runbook.md`.
@Tag("nightly")
@Tag(MallExtension.ONE_PROCESS)
class KafkaFaultsIT {

    private static final String PASSWORD = "gone by tomorrow";
    private static final String NO_BROKER = "127.0.0.1:1";
    private static final long REFUND = 1_000;
    private static final MailboxClient MAILBOX =
            new MailboxClient(Ports.STANDARD.address(Port.MAILBOX));
    private static final LedgerClient LEDGER =
            new LedgerClient(Ports.STANDARD.address(Port.PAYMENTS));

    /// Orders go on without the consumers of these services.
    private static final List<String> LAGGING_SERVICES =
            List.of("notification-service", "user-service");

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private final MallKafka kafka = new MallKafka();
    private final MallClient mall = MALL.client();
    private final Operator operator = new Operator(MALL);

    private boolean isDisconnected;

    @AfterEach
    void close() throws IOException {
        kafka.close();
        if (isDisconnected) {
            restartLaggingServices(MallKafka.ADDRESS);
        }
        operator.cleanUp();
    }

    @Test
    void what_only_lost_records_carried_is_found_and_repaired() throws IOException {
        var before = LEDGER.totals();
        var offers = new OfferClient(mall, MALL.admin());
        var wine = offers.wine("Lost", 1_000);
        var sixPack = offers.wine("Lost case", 10, Map.of("packSize", 6));
        var customers = MALL.customers().create(4);
        var collecting = customers.get(0);
        var wealthy = customers.get(1);
        var moving = customers.get(2);
        var formerVip = customers.get(3);
        var deleted = signUp();
        var cancelled = paidOrder(formerVip, wine, 100);
        eventually()
                .until(() ->
                        gradeOf(formerVip).equals("VIP") && !MAILBOX.to(deleted.email()).isEmpty());
        kafka.awaitRead(_ -> true);

        restartLaggingServices(NO_BROKER);
        var newcomer = new SignUpClient(mall).create(1).getFirst();
        mall.patch("/api/users/me", moving.accessToken(), Map.of("name", "Moved Away")).expect(200);
        deleteAccount(deleted);
        var ready = paidOrder(collecting, wine, 1);
        staff(ready, "readiness", Map.of());
        var large = paidOrder(wealthy, wine, 100);
        var shipped = shipAndRefund(paidOrder(newcomer, wine, 2), newcomer, wine);
        staff(cancelled, "cancellation", Map.of());
        offer(offers.wine("Lost offer", 2), moving);
        eventually()
                .until(() ->
                        LEDGER.totals().refunded()
                                == before.refunded() + 100 * OfferClient.PRICE + 2 * REFUND);
        kafka.awaitRead(group -> LAGGING_SERVICES.stream().noneMatch(group::startsWith));
        kafka.deleteAllRecords();
        // The consumers of the other services have to run for the orders, so what they would have
        // missed is taken from their tables.
        MallDatabases.run(
                "products", "update stock_hold set sent = false where order_id = '%s'", shipped);
        MallDatabases.run("orders", "delete from pack_size where product_id = '%s'", sixPack);
        MallDatabases.run(
                "orders", "delete from former_customer where customer_id = '%s'", deleted.id());
        var timeline = steps(shipped);
        MallDatabases.run(
                "orchestrator",
                "delete from saga_log where order_id = '%s' and message_type = 'OrderPaid'",
                shipped);
        restartLaggingServices(MallKafka.ADDRESS);
        var later = paidOrder(newcomer, wine, 1);

        awaitRegularAuditNaming(
                ready, large, shipped, cancelled, sixPack, newcomer.id(), deleted.id());
        // Lost records are no reason to end an order.
        operator.repairAllWithoutEndingOrders();

        assertThat(operator.allRepairs())
                .contains(
                        "PUBLISH_USER_FOR_ALL",
                        "PUBLISH_DELETION",
                        "WRITE_MISSING_EMAILS_FOR_ALL",
                        "PUBLISH_OUTCOME",
                        "SEND_OFFERS",
                        "CORRECT_GRADE_FOR_ALL",
                        "CORRECT_SHIPMENT",
                        "CORRECT_PACK_SIZE");
        assertThat(emailsOf(collecting))
                .containsOnly("ORDER_PAID", "ORDER_READY", "PICKUP_REMINDER");
        assertEmailed(wealthy, "ORDER_PAID", "BECAME_VIP");
        assertEmailed(moving, "ALLOCATION_OFFERED");
        assertEmailed(
                formerVip,
                "PAYMENT_REQUEST",
                "ORDER_PAID",
                "BECAME_VIP",
                "ORDER_CANCELED",
                "ORDER_REFUNDED");
        assertEmailed(
                newcomer,
                "ORDER_PAID",
                "ORDER_SHIPPED",
                "ORDER_REFUNDED",
                "ORDER_REFUNDED",
                "WITHDRAWAL_CONFIRMED",
                "PAYMENT_REQUEST",
                "ORDER_PAID");
        var code =
                MallDatabases.run(
                        "orders",
                        "select pickup ->> 'code' from customer_order where id = '%s'",
                        ready);
        eventually()
                .pollDelay(Duration.ZERO)
                .untilAsserted(() ->
                        assertThat(MAILBOX.to(collecting.email()))
                                .anyMatch(it -> it.text().contains(code.getFirst())));
        assertThat(
                        MallDatabases.run(
                                "notifications",
                                "select content ->> 'total' from email where cause = '%s' and kind = 'ORDER_PAID'",
                                shipped))
                .as("what was paid, without the later refunds")
                .containsExactly(String.valueOf(2 * OfferClient.PRICE));
        assertThat(
                        MallDatabases.run(
                                "notifications",
                                "select name from customer where id = '%s'",
                                moving.id()))
                .containsExactly("Moved Away");
        assertThat(List.of(gradeOf(wealthy), gradeOf(formerVip)))
                .containsExactly("VIP", "STANDARD");
        assertThat(rowsWith(List.of(deleted.email()))).isEmpty();
        assertThat(steps(shipped)).isEqualTo(timeline);
        assertThat(statusOf(later)).isEqualTo("PREPARING");
        assertMoneySince(before, 204 * OfferClient.PRICE, 100 * OfferClient.PRICE + 2 * REFUND);
    }

    @Test
    void reading_the_topics_again_changes_nothing_and_sends_nothing() {
        var start = kafka.ends();
        var before = LEDGER.totals();
        var offers = new OfferClient(mall, MALL.admin());
        var wine = offers.wine("Replayed", 1_000);
        var customers = MALL.customers().create(3);
        var buyer = customers.getFirst();
        var deleted = signUp();
        shipAndRefund(paidOrder(buyer, wine, 100), buyer, wine);
        var ready = paidOrder(customers.get(1), wine, 1);
        staff(ready, "readiness", Map.of());
        staff(paidOrder(deleted, wine, 1), "cancellation", Map.of());
        var allocation = offer(offers.wine("Replayed offer", 2), customers.get(2));
        offers.claim(offers.campaign("Replayed", 1), buyer);
        mall.put("/api/users/me/marketing", buyer.accessToken(), Map.of("agreed", true))
                .expect(200, 204);
        eventually()
                .until(() ->
                        LEDGER.totals().refunded()
                                == before.refunded() + OfferClient.PRICE + 2 * REFUND);
        deleteAccount(deleted);
        awaitQuiet();
        mall.put("/api/products/" + wine + "/restock-subscription", buyer.accessToken(), Map.of())
                .expect(204);
        var cellar = "cellar-" + wine + "@example.com";
        setNewOrderRecipients(List.of(cellar));
        var words =
                Stream.concat(
                                customers.stream().map(Customer::id),
                                Stream.of(
                                        wine,
                                        ready,
                                        allocation,
                                        deleted.id(),
                                        deleted.email(),
                                        cellar))
                        .toList();
        var rows = rowsWith(words);
        var recipients =
                Stream.concat(
                                customers.stream().map(Customer::email),
                                Stream.of(deleted.email(), cellar))
                        .toList();
        var emails = emailsToOrAbout(recipients, "Replayed");
        assertThat(emails).isNotEmpty();

        // Copies are new records, so the consumers reply to them. Their effects have keys, though.
        kafka.sendAgain(kafka.recordsFrom(start));
        awaitQuiet();

        assertThat(withoutReplies(rowsWith(words)))
                .containsExactlyInAnyOrderElementsOf(withoutReplies(rows));

        // This is what the retention of emails does one day, and it takes their keys away.
        MallDatabases.run(
                "notifications",
                "delete from email where customer_id = '%s' and kind in ('PAYMENT_REQUEST', 'CONSENT_GIVEN')",
                buyer.id());
        rows = rowsWith(words);
        var ends = kafka.ends();
        kafka.rewindTo(start);
        awaitQuiet();

        setNewOrderRecipients(List.of());
        assertThat(MALL.home().log("notification-service"))
                .content()
                .contains("duplicate records skipped by idempotent consumer");
        assertThat(rowsWith(words))
                .containsExactlyInAnyOrderElementsOf(
                        rows.stream().filter(row -> !row.contains(cellar)).toList());
        assertThat(kafka.recordsFrom(ends))
                .allMatch(record -> record.topic().equals("order.settings"));
        assertThat(emailsToOrAbout(recipients, "Replayed")).isEqualTo(emails);
        MALL.assertAuditHolds();
        assertMoneySince(before, 102 * OfferClient.PRICE, OfferClient.PRICE + 2 * REFUND);
    }

    // The faults and their repairs.

    private void restartLaggingServices(String broker) throws IOException {
        isDisconnected = true;
        var control = new MallClient(URI.create("http://127.0.0.1:8087"));
        for (var service : LAGGING_SERVICES) {
            Files.writeString(
                    MALL.home().directory().resolve("run/all-in-one.settings"),
                    "--" + service + ":spring.kafka.consumer.bootstrap-servers=" + broker + "\n",
                    StandardOpenOption.APPEND);
            control.put("/services/" + service, null, Map.of());
        }
        eventually()
                .until(() ->
                        LAGGING_SERVICES.stream().allMatch(it -> MALL.component(it).isReady()));
        eventually()
                .untilAsserted(() -> MALL.client().get("/api/users/me", MALL.admin()).expect(200));
        isDisconnected = !broker.equals(MallKafka.ADDRESS);
    }

    private void awaitRegularAuditNaming(String... ids) {
        eventually()
                .untilAsserted(() ->
                        assertThat(
                                        mall.get("/api/audit?onlyChanges=true", MALL.admin())
                                                .expect(200)
                                                .body()
                                                .toString())
                                .contains(ids));
    }

    // What customers and staff do.

    private Customer signUp() {
        var email = "leaving-" + UUID.randomUUID() + "@example.com";
        var user =
                mall.post(
                                "/api/users",
                                null,
                                Map.of("email", email, "password", PASSWORD, "name", "Leaving"))
                        .expect(201)
                        .body();
        return new Customer(
                user.get("id").asString(), email, "Leaving", mall.login(email, PASSWORD));
    }

    private void deleteAccount(Customer customer) {
        mall.delete("/api/users/me", customer.accessToken(), Map.of("password", PASSWORD))
                .expect(204);
    }

    private String paidOrder(Customer customer, String wine, int bottles) {
        var lines = List.of(Map.of("productId", wine, "quantity", bottles));
        var id =
                mall.post("/api/orders", customer.accessToken(), Map.of("lines", lines))
                        .expect(202)
                        .body()
                        .get("id")
                        .asString();
        eventually().pollDelay(Duration.ZERO).until(() -> statusOf(id).equals("NOTPAYED"));
        mall.post(
                        "/api/orders/" + id + "/payment",
                        customer.accessToken(),
                        Map.of("method", "CARD", "token", "tok_ok"))
                .expect(200, 202);
        eventually().pollDelay(Duration.ZERO).until(() -> statusOf(id).equals("PREPARING"));
        return id;
    }

    /// Staff lower the price twice by the same amount, and the customer requests a withdrawal.
    private String shipAndRefund(String order, Customer customer, String wine) {
        staff(
                order,
                "shipment",
                Map.of("carrier", "Vine Post", "trackingNumber", "VP-" + order.substring(24)));
        for (var reason : List.of("late", "scratched")) {
            staff(order, "refunds", Map.of("amount", REFUND, "reason", reason, "restock", false));
        }
        mall.post(
                        "/api/orders/" + order + "/withdrawals",
                        customer.accessToken(),
                        Map.of("productId", wine, "quantity", 1))
                .expect(201);
        return order;
    }

    /// @return the id of the allocation
    private String offer(String wine, Customer customer) {
        var now = Instant.now();
        var plan =
                Map.of(
                        "kind",
                        "ALLOCATION",
                        "name",
                        "Allocation " + now,
                        "productId",
                        wine,
                        "quantity",
                        2,
                        "startsAt",
                        now.toString(),
                        "endsAt",
                        now.plus(Duration.ofDays(3)).toString());
        var id =
                mall.post("/api/sales", MALL.admin(), plan).expect(201).body().get("id").asString();
        eventually()
                .until(() ->
                        mall.get("/api/allocations/" + id, MALL.admin())
                                .expect(200)
                                .body()
                                .get("status")
                                .asString()
                                .equals("OPEN"));
        mall.put(
                        "/api/sales/" + id + "/allocations",
                        MALL.admin(),
                        List.of(Map.of("email", customer.email(), "quantity", 2)))
                .expect(200);
        return id;
    }

    private void staff(String order, String step, Map<String, Object> body) {
        mall.post(
                        "/api/orders/" + order + "/" + step,
                        MALL.admin(),
                        body,
                        Map.of("Idempotency-Key", UUID.randomUUID().toString()))
                .expect(200, 201, 202);
    }

    private void setNewOrderRecipients(List<String> addresses) {
        mall.put(
                        "/api/notifications/new-order-recipients",
                        MALL.admin(),
                        Map.of("addresses", addresses))
                .expect(200);
    }

    // What the shop knows.

    private String statusOf(String order) {
        return mall.get("/api/orders/" + order, MALL.admin())
                .expect(200)
                .body()
                .get("status")
                .asString();
    }

    private String gradeOf(Customer customer) {
        return mall.get("/api/users/" + customer.id(), MALL.admin())
                .expect(200)
                .body()
                .get("grade")
                .asString();
    }

    private List<String> steps(String order) {
        return mall
                .get("/api/orders/" + order + "/timeline", MALL.admin())
                .expect(200)
                .list()
                .stream()
                .map(entry -> entry.get("step").asString() + " " + entry.get("outcome").asString())
                .toList();
    }

    /// Waits until no message and no email is on its way, and the reports' figures are up to date.
    private void awaitQuiet() {
        kafka.awaitRead(_ -> true);
        eventually()
                .until(() ->
                        MallDatabases.run(
                                        "notifications",
                                        "select id from email where status = 'SENDING' or status = 'PENDING' and due_at < now()")
                                .isEmpty());
        kafka.awaitRead(_ -> true);
        mall.get("/api/reports/sales?from=2026-01-01&until=2026-01-01", MALL.admin()).expect(200);
    }

    /// Returns each row of each table in all databases that contains one of the words.
    private static List<String> rowsWith(List<String> words) {
        List<String> rows = new ArrayList<>();
        for (var database : MallDatabases.ALL) {
            var selects =
                    MallDatabases.run(
                                    database,
                                    "select tablename from pg_tables where schemaname = 'public'")
                            .stream()
                            .map(table ->
                                    "select '%1$s ' || to_jsonb(found)::text as line from %1$s found"
                                            .formatted(table))
                            .toList();
            rows.addAll(
                    MallDatabases.run(
                            database,
                            "select line from (%s) as lines where line ~ '%s'",
                            String.join(" union all ", selects),
                            String.join("|", words)));
        }
        return rows;
    }

    /// Leaves out where the replies to copied records are stored: in the saga's log, and as the
    /// version of the last outcome that an order has seen, which is a change with a number.
    private static List<String> withoutReplies(List<String> rows) {
        return rows.stream()
                .filter(row -> !row.startsWith("saga_log"))
                .map(row -> row.replaceAll("\"(saga_version|change_number)\": \\d+", ""))
                .toList();
    }

    /// Leaves out the emails of earlier tests, whose requests to pay and reminders still arrive.
    private static List<MailboxClient.Email> emailsToOrAbout(
            List<String> recipients, String wineName) {
        return MAILBOX.newest(1_000).stream()
                .filter(email -> recipients.contains(email.to()) || email.text().contains(wineName))
                .toList();
    }

    private static List<String> emailsOf(Customer customer) {
        return MallDatabases.run(
                "notifications",
                "select kind from email where customer_id = '%s' and kind <> 'PAYMENT_REMINDER'",
                customer.id());
    }

    /// Checks that the customer has exactly these emails, and that they have arrived. Only a
    /// request to pay may have been withdrawn, because the payment came first.
    private static void assertEmailed(Customer customer, String... kinds) {
        eventually(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> {
                    assertThat(emailsOf(customer)).containsExactlyInAnyOrder(kinds);
                    var withdrawn =
                            MallDatabases.run(
                                    "notifications",
                                    "select id from email where customer_id = '%s' and kind = 'PAYMENT_REQUEST' and status = 'WITHDRAWN'",
                                    customer.id());
                    assertThat(MAILBOX.to(customer.email()))
                            .hasSize(kinds.length - withdrawn.size());
                });
    }

    private static void assertMoneySince(LedgerClient.Totals before, long captured, long refunded) {
        var now = LEDGER.totals();
        assertThat(now.captured() - before.captured()).isEqualTo(captured);
        assertThat(now.refunded() - before.refunded()).isEqualTo(refunded);
    }
}
