package com.winemall.order.sales;

import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.sales.SalePlanJson.plan;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.StaffInvolved;
import com.winemall.contracts.order.TransferReference;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

/// Staff who try to steer a winner's order. The ballot has one bottle and two entrants, and its
/// winner has chosen to pay by transfer.
@OrderServiceTest
class BallotLapseIT {

    private static final String IBAN = "DE89370400440532013000";
    private static final long PRICE = 9_000;
    private static final String INVOLVED = "CANCELLED STAFF_INVOLVED";

    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;
    private final SettingsReadModel settings;
    private final JdbcClient jdbc;
    private final Client clerk;
    private SaleId ballot;
    private OrderId order;
    private Client winner;

    BallotLapseIT(@LocalServerPort int port, JdbcClient jdbc, SettingsReadModel settings) {
        this.jdbc = jdbc;
        this.settings = settings;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
        clerk = shop.newStaff("SUPPORT");
    }

    @BeforeEach
    void draw_a_winner_who_pays_by_transfer() {
        shop.admin
                .put(
                        "/api/settings/payment-methods",
                        """
                        {"basedOn":%d,"value":{"offered":[{"method":"TRANSFER","groupIds":[]}],
                         "atPickupWithin":"PT72H","transferWithin":"PT48H",
                         "account":{"bank":"Vine Bank","number":"%s","holder":"WineMall"}}}
                        """
                                .formatted(settings.get().version(), IBAN))
                .expect(200);
        var end = TestClock.now().plus(Duration.ofDays(10));
        ballot = merchant.opened(plan().ballot(false).quantity(1).endsAt(end));
        shop.customer.post("/api/sales/" + ballot + "/entries").expect(202);
        shop.newCustomer().post("/api/sales/" + ballot + "/entries").expect(202);
        merchant.reach(ballot, "drawAt");
        merchant.awaitStage(ballot, "DRAWN");
        var placed = shop.saga.await(OrderPlaced.class, it -> ballot.equals(it.saleId()));
        order = placed.orderId();
        winner = shop.as(placed.customerId());
        shop.saga.accept(
                order,
                new PricedLine(merchant.wine, LocalizedText.of("Rare"), PRICE, 1),
                Shop.WINDOW);
        winner.awaitStatus(order, "NOTPAYED");
        var choice =
                "{\"method\":\"TRANSFER\",\"fulfilment\":{\"type\":\"PICKUP\",\"storeId\":%s}}"
                        .formatted(winner.get("/api/stores").at("/0/id"));
        winner.put("/api/orders/" + order + "/payment-method", choice).expect(200);
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_the_transfers_and_the_settings() {
        jdbc.sql("delete from bank_transfer").update();
        jdbc.sql("delete from settings_change").update();
        settings.store("{\"version\":%d}".formatted(settings.get().version() + 1));
        settings.refresh();
    }

    @Test
    void an_order_lapses_cleanly_if_staff_touch_it_only_afterwards() {
        expire();
        recordOneWon(clerk);
        upload();

        assertThat(publishedEnd()).isEqualTo("LAPSED");
        assertThat(auditFindings()).isEmpty();
    }

    @Test
    void a_matched_transfer_keeps_its_order_and_its_dismissal_is_published() {
        var transfer = upload();
        outlastDeadline();
        assertThat(winner.get(order).text("status")).isEqualTo("NOTPAYED");

        clerk.post("/api/bank-transfers/dismissals", "{\"ids\":[\"%s\"]}".formatted(transfer))
                .expect(200);
        expire();

        assertThat(publishedEnd()).isEqualTo(INVOLVED);
        assertThat(auditFindings()).isEmpty();
    }

    @Test
    void fifty_entries_of_one_won_do_not_keep_the_real_transfer_out_even_after_the_deadline() {
        for (int i = 0; i < 50; i++) {
            recordOneWon(clerk);
        }
        var transfer = upload();
        outlastDeadline();

        var results =
                clerk.post(
                        "/api/bank-transfers/confirmations",
                        "{\"transfers\":[{\"id\":\"%s\",\"orderId\":\"%s\",\"accept\":\"TOO_MUCH\"}]}"
                                .formatted(transfer, order));

        assertThat(results.values("result")).containsExactly("DONE");
        shop.saga.commitStock(order);
        winner.awaitStatus(order, "PREPARING");
    }

    @Test
    void an_entry_by_an_api_key_is_published_and_the_audit_finds_a_line_that_hides_it() {
        recordOneWon(Client.newPerson(clerk.port(), id -> TestTokens.apiKey(id, "CELLAR")));
        expire();
        assertThat(publishedEnd()).isEqualTo(INVOLVED);

        var forgery =
                "update ballot_file set lines = replace(lines, ?, ?) where offer_id = ? and file = 'OUTCOMES'";
        jdbc.sql(forgery).params("CANCELLED", "LAPSED", ballot.value()).update();
        var findings = auditFindings();
        jdbc.sql(forgery).params("LAPSED", "CANCELLED", ballot.value()).update();

        assertThat(findings).singleElement().asString().contains("staff were involved");
    }

    @Test
    void a_write_in_another_service_is_published() {
        try (var reports = TestTopic.open(Topics.ORDER_INVOLVEMENTS)) {
            reports.send(new StaffInvolved(winner.id().value(), TestClock.now()));
        }
        awaitInvolvement(winner.id().value());
        expire();

        assertThat(publishedEnd()).isEqualTo(INVOLVED);
    }

    @Test
    void a_write_that_changes_no_order_row_is_published_by_default() {
        clerk.post(order, "notes", "{\"text\":\"Called\"}").expect(201);
        awaitInvolvement(order.value());
        confirm(upload());

        assertThat(publishedPayment()).isEqualTo("PAID STAFF_INVOLVED");
    }

    /// A crash can come at any moment after the write, so the mark has to exist before it.
    @Test
    void a_write_is_marked_before_it_is_stored(@Autowired TransactionOperations transaction) {
        var note =
                transaction.execute(_ -> {
                    jdbc.sql("lock table order_note").update();
                    var blocked =
                            inBackground(() -> clerk.post(order, "notes", "{\"text\":\"Called\"}"));
                    awaitInvolvement(order.value());
                    assertThat(blocked).isNotDone();
                    return blocked;
                });
        note.join().expect(201);
        expire();

        assertThat(publishedEnd()).isEqualTo(INVOLVED);
    }

    @Test
    void rejected_writes_leave_no_mark() {
        clerk.post(order, "notes", "{\"text\":\"\"}").expect(400);
        clerk.post(order, "packing", "{}").expect(403);
        await().until(() -> involvements(order.value()) == 0);
        expire();

        assertThat(publishedEnd()).isEqualTo("LAPSED");
    }

    @Test
    void a_full_payment_that_is_entered_in_time_is_not_marked() {
        recordCash(clerk, PRICE);

        assertThat(publishedPayment()).isEqualTo("PAID");
        assertThat(auditFindings()).isEmpty();
    }

    @Test
    void a_payment_after_staff_extended_the_deadline_is_marked(
            @Autowired InMemoryUserClient users) {
        users.add(winner.id(), "Winner", true);
        var first = deadline();
        var later = "{\"until\":\"%s\"}".formatted(first.plus(Duration.ofDays(2)));
        clerk.put("/api/orders/" + order + "/deadline", later).expect(200);
        TestClock.RUNNING.advanceTo(first.plus(Duration.ofHours(1)));
        confirm(upload());

        assertThat(publishedPayment()).isEqualTo("PAID STAFF_INVOLVED");
        assertThat(auditFindings()).isEmpty();
    }

    @Test
    void a_full_transfer_that_is_recorded_in_time_is_not_marked() {
        confirm(upload());

        assertThat(publishedPayment()).isEqualTo("PAID");
        assertThat(auditFindings()).isEmpty();
    }

    @Test
    void a_transfer_that_is_recorded_after_the_deadline_is_marked() {
        var transfer = upload();
        outlastDeadline();
        confirm(transfer);

        assertThat(publishedPayment()).isEqualTo("PAID STAFF_INVOLVED");
    }

    @Test
    void a_statement_row_of_one_won_extends_the_deadline_once_and_is_published() {
        upload(1);
        outlastDeadline();
        expire();

        assertThat(publishedEnd()).isEqualTo(INVOLVED);
    }

    private void awaitInvolvement(UUID subject) {
        await().until(() -> involvements(subject) > 0);
    }

    private long involvements(UUID subject) {
        return jdbc.sql("select count(*) from staff_involvement where subject_id = ?")
                .param(subject)
                .query(Long.class)
                .single();
    }

    private void confirm(String transfer) {
        var choice =
                "{\"transfers\":[{\"id\":\"%s\",\"orderId\":\"%s\"}]}".formatted(transfer, order);
        assertThat(clerk.post("/api/bank-transfers/confirmations", choice).values("result"))
                .containsExactly("DONE");
    }

    private void recordOneWon(Client by) {
        recordCash(by, 1);
    }

    private void recordCash(Client by, long amount) {
        by.post(
                        order,
                        "money-entries",
                        "{\"id\":\"%s\",\"kind\":\"RECEIVED\",\"means\":\"CASH\",\"amount\":%d,\"acceptDifference\":true}"
                                .formatted(UUID.randomUUID(), amount))
                .expect(200);
    }

    /// Uploads a statement with the winner's transfer, and returns the transfer's ID.
    private String upload() {
        return upload(PRICE);
    }

    private String upload(long amount) {
        var statement =
                """
                <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt><Stmt>
                <Acct><Id><IBAN>%s</IBAN></Id></Acct>
                <Ntry><Amt Ccy="KRW">%d</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>
                <BookgDt><Dt>%s</Dt></BookgDt>
                <NtryDtls><TxDtls><RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
                </Stmt></BkToCstmrStmt></Document>
                """
                        .formatted(
                                IBAN,
                                amount,
                                LocalDate.ofInstant(TestClock.now(), ZoneOffset.UTC),
                                TransferReference.of(order).formatted());
        clerk.with("Content-Type", "application/octet-stream")
                .send("POST", "/api/bank-statements", statement.getBytes(UTF_8))
                .expect(200);
        return clerk.get("/api/bank-transfers?state=MATCHED").at("/content/0/id").asString();
    }

    private void outlastDeadline() {
        var deadline = deadline();
        TestClock.RUNNING.advanceTo(deadline);

        await().until(() -> deadline().isAfter(deadline));
    }

    private void expire() {
        TestClock.RUNNING.advanceTo(deadline());
        winner.awaitStatus(order, "TIMEOUT");
    }

    private Instant deadline() {
        return winner.get(order).time("/paymentDueAt");
    }

    /// Lets the saga release the bottle, and returns the line that follows the winner's order.
    private String publishedEnd() {
        shop.saga.cancel(order, CancelReason.PAYMENT_TIMEOUT);
        return secondLineOnceThereIs("PASSED_ON");
    }

    private String publishedPayment() {
        shop.saga.commitStock(order);
        return secondLineOnceThereIs("PAID");
    }

    private String secondLineOnceThereIs(String event) {
        var outcomes =
                awaitAsTimePasses()
                        .until(
                                () ->
                                        shop.visitor
                                                .get("/api/sales/" + ballot + "/outcomes")
                                                .content(),
                                it -> it.contains(event));
        var line = JsonMapper.shared().readTree(outcomes.lines().toList().get(1));
        return (line.path("event").asString() + " " + line.path("reason").asString("")).strip();
    }

    private List<String> auditFindings() {
        TestClock.RUNNING.advance(Duration.ofMinutes(2));
        return shop.brokenChecks().stream()
                .filter(it -> it.contains("BALLOT_OUTCOMES") && it.contains(order.toString()))
                .toList();
    }
}
