package com.winemall.order.banktransfers;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Shop.TOTAL;
import static com.winemall.order.banktransfers.ProwideStatement.Transfer.withText;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.TransferReference;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.banktransfers.ProwideStatement.Kind;
import com.winemall.order.banktransfers.ProwideStatement.Transfer;
import com.winemall.order.orders.MatchedTransferLookup;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

@OrderServiceTest
class BankStatementIT {

    private static final String IBAN = "DE89370400440532013000";
    private static final String OTHER_IBAN = "DE02120300000000202051";

    @AutoClose private final Shop shop;
    private final SettingsReadModel readModel;
    private final JdbcClient jdbc;
    private final Client clerk;
    private final LocalDate today = LocalDate.ofInstant(TestClock.now(), ZoneOffset.UTC);

    BankStatementIT(@LocalServerPort int port, SettingsReadModel readModel, JdbcClient jdbc) {
        this.shop = new Shop(port);
        this.readModel = readModel;
        this.jdbc = jdbc;
        this.clerk = shop.newStaff("SUPPORT");
    }

    @BeforeEach
    void offer_transfers() {
        useAccount("DE89 3704 0044 0532 0130 00");
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_all_changes() {
        jdbc.sql("delete from bank_transfer").update();
        jdbc.sql("delete from bank_statement_answer").update();
        jdbc.sql("delete from settings_change").update();
        readModel.store("{\"version\":%d}".formatted(readModel.get().version() + 1));
        readModel.refresh();
    }

    @ParameterizedTest
    @ValueSource(strings = {"02", "08"})
    void a_statement_that_another_library_wrote_is_matched_and_pays_its_orders(String version) {
        var first = awaiting();
        var second = awaiting();
        var third = awaiting();
        var broken = reference(second).toLowerCase(Locale.ROOT);
        var file =
                statement()
                        .credit(new Transfer("Kim", TOTAL, reference(first), List.of()))
                        .credit(
                                withText(
                                        "Lee",
                                        TOTAL,
                                        "wine " + broken.substring(0, 7),
                                        broken.substring(7)),
                                withText("Park", TOTAL, "Order " + third.number()))
                        .credit(withText("Card settlement", 1_234))
                        .add(Kind.PENDING, "KRW", paying(first))
                        .add(Kind.DEBIT, "KRW", withText("Landlord", 500_000, "Rent"))
                        .inVersion(version);

        assertThat(counts(upload(clerk, file)))
                .isEqualTo("matched 3, unmatched 1, debits 1, pending 1");
        assertThat(listed("MATCHED"))
                .extracting(
                        it -> fields(it, "payer", "orderId", "matchedBy", "effect", "exactMatch"))
                .containsExactlyInAnyOrder(
                        "Kim " + first + " REFERENCE PAYS true",
                        "Lee " + second + " REFERENCE PAYS true",
                        "Park " + third + " ORDER_NUMBER PAYS true");
        assertThat(received(first)).isEmpty();

        assertThat(confirm(clerk, listed("MATCHED"), false))
                .containsExactly("DONE", "DONE", "DONE");
        List.of(first, second, third).forEach(this::awaitPaid);
        assertThat(counts(upload(clerk, file))).isEqualTo("duplicates 4, debits 1, pending 1");
        assertThat(listed("OPEN"))
                .extracting(it -> fields(it, "payer"))
                .containsExactly("Card settlement");
    }

    @Test
    void a_layout_is_confirmed_once_and_a_new_value_is_asked_about_again() {
        var order = awaiting();
        var credit = "Kim;Bij;%d;%s".formatted(TOTAL, reference(order));
        var debit = "Lee;Af;%d;huur".formatted(TOTAL);
        var file = dutchSheet(credit, debit);
        assertThat(fields(upload(clerk, file).expect(400).body(), "fileError", "fileRow"))
                .isEqualTo("UNCONFIRMED_ROW 2");
        var asked = send(clerk, "/questions", file).expect(200);
        assertThat(asked.values("value")).containsExactly("Bij", "Af");
        var ids = asked.values("id");

        send(clerk, "?answers=" + ids.getFirst() + ":BOOKED", file)
                .assertProblem(400, "INVALID_REQUEST");
        var answers = "?answers=%s:CREDIT,%s:DEBIT".formatted(ids.getFirst(), ids.getLast());
        assertThat(counts(send(clerk, answers, file))).isEqualTo("matched 1, debits 1");

        assertThat(counts(upload(clerk, dutchSheet(debit, credit))))
                .isEqualTo("duplicates 1, debits 1");
        assertThat(upload(clerk, dutchSheet("Park;Wacht;5;wijn")).text("fileError"))
                .isEqualTo("UNCONFIRMED_ROW");
        assertThat(listed("OPEN"))
                .extracting(it -> fields(it, "orderId"))
                .containsExactly(order.toString());
    }

    @Test
    void a_transfer_that_equals_the_sum_of_its_orders_pays_each_and_its_reversal_holds_each() {
        var orders = List.of(awaiting(), awaiting());
        var text = reference(orders.getFirst()) + " " + reference(orders.getLast());
        var sum = withText("Kim", 2 * TOTAL, text);
        var file = statement().credit(sum).credit(withText("Lee", 2 * TOTAL - 1, text));

        assertThat(counts(upload(clerk, file.inVersion("08")))).isEqualTo("matched 1, unmatched 1");
        assertThat(listed("MATCHED"))
                .extracting(it -> fields(it, "amount", "wholeAmount", "exactMatch"))
                .containsOnly(TOTAL + " " + 2 * TOTAL + " true");
        assertThat(confirm(clerk, listed("MATCHED"), false)).containsExactly("DONE", "DONE");
        orders.forEach(this::awaitPaid);
        assertThat(counts(upload(clerk, sheet("KIM " + text + ";" + 2 * TOTAL))))
                .isEqualTo("duplicates 1");
        assertThat(orders).extracting(this::received).containsOnly(List.of(TOTAL));

        assertThat(counts(upload(clerk, file.add(Kind.REVERSAL, "KRW", sum).inVersion("08"))))
                .isEqualTo("notCounted 1, duplicates 2, heldOrders 2");
        assertThat(orders).extracting(this::holdOf).containsOnly("DISPUTE");
    }

    @Test
    void a_reversed_payment_holds_its_order_until_its_entry_is_voided() {
        var order = awaiting();
        upload(clerk, statement().credit(paying(order)).inVersion("02"));
        confirm(clerk, listed("MATCHED"), false);
        awaitPaid(order);

        upload(
                clerk,
                statement().add(Kind.REVERSAL, "KRW", withText("Kim", TOTAL)).inVersion("02"));
        assertThat(dismiss(clerk, listed("NOT_COUNTED"))).containsExactly("DONE");

        assertThat(holdOf(order)).isEqualTo("DISPUTE");
        var entry = shop.admin.get(order).at("/offlinePayment/entries/0");
        assertThat(fields(entry, "bookedOn", "reversedOn")).isEqualTo(today + " " + today);
        clerk.delete("/api/orders/" + order + "/money-entries/" + fields(entry, "id")).expect(200);
        assertThat(fields(shop.admin.get(order).body(), "status", "hold")).isEqualTo("NOTPAYED ");
    }

    @Test
    void a_reversed_surplus_is_repaid_only_after_its_hold_is_released() {
        var order = awaiting();
        var entry =
                "{\"id\":\"%s\",\"kind\":\"%s\",\"means\":\"TRANSFER\",\"amount\":%d,\"acceptDifference\":true}";
        var overpayment = entry.formatted(UUID.randomUUID(), "RECEIVED", 500);
        var repayment = entry.formatted(UUID.randomUUID(), "REPAID", 500);
        upload(clerk, statement().credit(paying(order)).inVersion("02"));
        confirm(clerk, listed("MATCHED"), false);
        awaitPaid(order);
        clerk.post(order, "money-entries", overpayment).expect(200);
        upload(clerk, sheet("Reversal " + reference(order) + ";;500"));

        clerk.post(order, "money-entries", repayment).assertProblem(409, "ORDER_ON_HOLD");

        clerk.delete("/api/orders/" + order + "/reversal-hold").expect(200);
        clerk.post(order, "money-entries", repayment).expect(200);
    }

    @Test
    void a_typed_payment_is_held_too_and_a_released_hold_does_not_come_back() {
        var order = awaiting(clerk);
        var colleague = shop.newStaff("SUPPORT");
        colleague
                .post(
                        order,
                        "money-entries",
                        "{\"id\":\"%s\",\"kind\":\"RECEIVED\",\"means\":\"TRANSFER\",\"amount\":9000,\"acceptDifference\":true}"
                                .formatted(UUID.randomUUID()))
                .expect(200);
        var file = sheet("Reversal " + reference(order) + ";;9000");
        var hold = "/api/orders/" + order + "/reversal-hold";

        assertThat(counts(upload(colleague, file))).isEqualTo("notCounted 1, heldOrders 1");
        clerk.delete(hold).assertProblem(403, "OWN_ORDER");
        assertThat(holdOf(order)).isEqualTo("DISPUTE");
        colleague.delete(hold).expect(200);

        assertThat(counts(upload(colleague, file))).isEqualTo("duplicates 1");
        assertThat(holdOf(order)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {TOTAL, 1_000, TOTAL + 500})
    void any_debit_with_a_reference_holds_its_order_and_stays_dismissed(long amount) {
        var order = paid();
        var file = signedSheet("REV VIR X %s;-%d".formatted(reference(order), amount), "Rent;-5");

        assertThat(counts(upload(clerk, file))).isEqualTo("notCounted 1, heldOrders 1, debits 1");
        assertThat(holdOf(order)).isEqualTo("DISPUTE");
        var shown = listed("OPEN");
        assertThat(shown)
                .extracting(it -> fields(it, "notCountedReason", "orderId", "amount"))
                .containsExactly("DEBIT " + order + " " + -amount);

        clerk.delete("/api/orders/" + order + "/reversal-hold").expect(200);
        assertThat(dismiss(clerk, shown)).containsExactly("DONE");
        assertThat(counts(upload(clerk, file))).isEqualTo("duplicates 1, debits 1");
        assertThat(listed("OPEN")).isEmpty();
        assertThat(holdOf(order)).isEmpty();
    }

    @Test
    void a_debit_with_a_bare_order_number_and_another_amount_is_only_listed() {
        var order = paid();

        assertThat(counts(upload(clerk, sheet("Invoice no " + order.number() + ";;1000"))))
                .isEqualTo("notCounted 1");
        assertThat(holdOf(order)).isEmpty();
    }

    @Test
    void a_debit_on_any_account_flags_the_credit_that_is_not_yet_recorded() {
        var order = awaiting();
        var file =
                statement()
                        .credit(paying(order))
                        .account(OTHER_IBAN)
                        .add(Kind.DEBIT, "KRW", withText("Kim", 1_000, reference(order)));

        assertThat(counts(upload(clerk, file.inVersion("08"))))
                .isEqualTo("matched 1, notCounted 1");
        assertThat(fields(listed("MATCHED").getFirst(), "effect", "exactMatch"))
                .isEqualTo("REVERSED false");
    }

    @Test
    void each_refund_explains_one_debit() {
        var order = paid();
        var entry =
                "{\"id\":\"%s\",\"kind\":\"%s\",\"means\":\"TRANSFER\",\"amount\":500,\"acceptDifference\":true}";
        for (var kind : List.of("RECEIVED", "REPAID")) {
            clerk.post(order, "money-entries", entry.formatted(UUID.randomUUID(), kind))
                    .expect(200);
        }
        var row = "VIR X " + reference(order) + ";;500";

        assertThat(counts(upload(clerk, sheet(row)))).isEqualTo("refunds 1");
        assertThat(listed("DECIDED"))
                .extracting(it -> fields(it, "notCountedReason"))
                .containsOnlyOnce("REFUND");
        assertThat(holdOf(order)).isEmpty();

        assertThat(counts(upload(clerk, sheet(row, row))))
                .isEqualTo("notCounted 1, duplicates 1, heldOrders 1");
    }

    @Test
    void a_settled_refund_explains_one_debit() {
        var order = paid();
        var refund = shop.refund(order, 1_000).expect(201).text("id");
        shop.admin
                .post(
                        "/api/payments/refunds/" + refund + "/settlement",
                        "{\"settlement\":\"Bank transfer\"}")
                .expect(200);
        var row = "VIR X " + reference(order) + ";;1000";

        assertThat(counts(upload(clerk, sheet(row)))).isEqualTo("refunds 1");
        assertThat(listed("OPEN")).isEmpty();
        assertThat(holdOf(order)).isEmpty();

        assertThat(counts(upload(clerk, sheet(row, row))))
                .isEqualTo("notCounted 1, duplicates 1, heldOrders 1");
        assertThat(listed("OPEN")).hasSize(1);
    }

    @Test
    void a_refund_that_is_still_due_explains_no_debit() {
        var order = paid();
        shop.refund(order, 1_000).expect(201);

        assertThat(counts(upload(clerk, sheet("VIR X " + reference(order) + ";;1000"))))
                .isEqualTo("notCounted 1, heldOrders 1");
    }

    @Test
    void a_debit_of_another_amount_is_only_listed_once_its_order_has_left_the_shop() {
        var order = paid(shop.customer);
        shop.admin.post(order, "readiness").expect(200);
        var handOver =
                "{\"code\":\"%s\",\"identityChecked\":true}"
                        .formatted(shop.customer.get(order).text("pickupCode"));
        shop.admin.post(order, "collection", handOver).expect(200);

        assertThat(counts(upload(clerk, sheet("REV VIR X " + reference(order) + ";;1000"))))
                .isEqualTo("notCounted 1");
        assertThat(listed("OPEN"))
                .extracting(it -> fields(it, "notCountedReason", "orderId", "amount"))
                .containsExactly("DEBIT " + order + " -1000");
        assertThat(holdOf(order)).isEmpty();
    }

    @Test
    void a_row_that_names_an_order_is_never_skipped_as_unreadable() {
        var text = "REV " + reference(awaiting());
        var withoutDate =
                "Date;Libellé;Crédit;Débit\n%s;Kim;5;\ntoday;%s;;69".formatted(today, text);

        assertThat(
                        List.of(
                                sheet(text + ";;much"),
                                signedSheet("Rent;-5", text + ";"),
                                withoutDate.getBytes(UTF_8)))
                .extracting(it -> upload(clerk, it).expect(400).text("fileError"))
                .containsExactly("UNREADABLE_AMOUNT", "UNREADABLE_AMOUNT", "UNREADABLE_DATE");
    }

    @Test
    void an_account_name_and_a_euro_sign_in_windows_1252_lose_no_row() {
        var file =
                "Datum;Description;Amount;Account\n%1$s;x;6900;Main\n%1$s;y;€ 1,00;Main\n%1$s;z;-5;Main";

        assertThat(
                        counts(
                                upload(
                                        clerk,
                                        file.formatted(today)
                                                .getBytes(Charset.forName("windows-1252")))))
                .isEqualTo("unmatched 1, notCounted 1, debits 1");
        assertThat(fields(listed("NOT_COUNTED").getFirst(), "decimalAmount", "currency"))
                .isEqualTo("1.00 EUR");
    }

    @Test
    void a_second_text_keeps_the_first_and_has_to_be_accepted() {
        var order = awaiting();
        upload(clerk, statement().credit(withText("Eva Lang", TOTAL, "Rent")).inVersion("08"));
        var second = sheet("Eva Lang " + reference(order) + ";" + TOTAL);

        assertThat(counts(upload(clerk, second))).isEqualTo("duplicates 1, secondTexts 1");
        assertThat(counts(upload(clerk, second))).isEqualTo("duplicates 1");

        var shown = listed("OPEN");
        assertThat(shown)
                .extracting(it -> fields(it, "remittance", "secondText", "effect", "exactMatch"))
                .containsExactly("Rent Eva Lang " + reference(order) + " TEXTS_DIFFER false");
        assertThat(confirm(clerk, shown, false)).containsExactly("NOT_ACCEPTED");
        assertThat(confirm(clerk, shown, true)).containsExactly("DONE");
    }

    @Test
    void the_preview_names_another_format_as_the_upload_does() {
        var file = "!Type:Bank\nD05/01/2027".getBytes(UTF_8);

        assertThat(List.of("", "/columns", "/questions"))
                .extracting(it -> send(clerk, it, file).expect(400).text("fileFormat"))
                .containsOnly("QIF");
    }

    @Test
    void two_equal_transfers_count_twice_and_their_spreadsheet_changes_nothing() {
        var order = awaiting();
        upload(clerk, statement().credit(paying(order)).credit(paying(order)).inVersion("08"));
        var row = "VIR SEPA KIM %s;%d".formatted(reference(order), TOTAL);

        assertThat(counts(upload(clerk, sheet(row, row)))).isEqualTo("duplicates 2");
        var both = listed("MATCHED");
        assertThat(both)
                .extracting(it -> fields(it, "effect", "exactMatch"))
                .containsExactly("PAYS true", "POSSIBLE_DUPLICATE false");
        assertThat(confirm(clerk, both, true)).containsExactly("DONE", "DONE");
        assertThat(received(order)).containsExactly(TOTAL, TOTAL);
        assertThat(shop.admin.get(order).number("/offlinePayment/surplus")).isEqualTo(TOTAL);
        assertThat(counts(upload(clerk, sheet(row, row, row))))
                .isEqualTo("matched 1, duplicates 2");
    }

    @Test
    void an_equal_transfer_in_the_next_part_of_a_day_is_listed_as_a_possible_duplicate() {
        var row = "KIM %s;%d".formatted(reference(awaiting()), TOTAL);
        upload(clerk, sheet("Lee;5", row));

        assertThat(counts(upload(clerk, sheet(row, "Park;7")))).isEqualTo("matched 1, unmatched 1");

        assertThat(counts(upload(clerk, sheet(row, "Park;7")))).isEqualTo("duplicates 2");
        assertThat(listed("MATCHED"))
                .extracting(it -> fields(it, "effect", "exactMatch"))
                .containsExactly("PAYS true", "POSSIBLE_DUPLICATE false");
    }

    @Test
    void clerks_who_upload_and_confirm_at_once_record_each_transfer_once() {
        var order = awaiting();
        var file = statement().credit(withText("Kim", 9_000, reference(order))).inVersion("02");

        atOnce(4, _ -> upload(shop.newStaff("SUPPORT"), file).expect(200));
        var shown = listed("MATCHED");
        var results = atOnce(4, _ -> confirm(shop.newStaff("SUPPORT"), shown, true).getFirst());

        assertThat(shown).hasSize(1);
        assertThat(results)
                .containsExactlyInAnyOrder("DONE", "UNCHANGED", "UNCHANGED", "UNCHANGED");
        assertThat(received(order)).containsExactly(9_000L);
    }

    @Test
    void any_other_amount_than_the_missing_one_has_to_be_accepted() {
        var little = awaiting();
        var much = awaiting();
        var late = awaiting();
        var typed = awaiting();
        shop.saga.cancel(late, CancelReason.PAYMENT_TIMEOUT);
        shop.admin.awaitStatus(late, "TIMEOUT");
        clerk.post(
                        typed,
                        "money-entries",
                        "{\"id\":\"%s\",\"kind\":\"RECEIVED\",\"means\":\"TRANSFER\",\"amount\":%d,\"acceptDifference\":true}"
                                .formatted(UUID.randomUUID(), TOTAL / 2))
                .expect(200);
        upload(
                clerk,
                sheet(
                        reference(little) + ";1000",
                        reference(much) + ";100000",
                        reference(late) + ";" + TOTAL,
                        reference(typed) + ";" + TOTAL / 2));
        var shown = listed("MATCHED");

        assertThat(shown)
                .extracting(it -> fields(it, "orderId", "effect"))
                .containsExactlyInAnyOrder(
                        little + " TOO_LITTLE",
                        much + " TOO_MUCH",
                        late + " TOO_LATE",
                        typed + " POSSIBLE_DUPLICATE");
        assertThat(confirm(clerk, shown, false)).containsOnly("NOT_ACCEPTED");
        assertThat(confirm(clerk, shown, true)).containsOnly("DONE");
        assertThat(shop.admin.get(little).number("/offlinePayment/missing"))
                .isEqualTo(TOTAL - 1_000);
        assertThat(shop.admin.get(much).number("/offlinePayment/surplus"))
                .isEqualTo(100_000 - TOTAL);
        assertThat(shop.admin.get(late).number("/offlinePayment/surplus")).isEqualTo(TOTAL);
    }

    @Test
    void a_name_and_an_amount_are_only_a_proposal_and_namesakes_get_none(
            @Autowired InMemoryUserClient users) {
        var customers = List.of(shop.newCustomer(), shop.newCustomer(), shop.newCustomer());
        users.add(customers.get(0).id(), "Jürgen Groß", true);
        users.add(customers.get(1).id(), "Zoé Petit", true);
        users.add(customers.get(2).id(), "Zoe Petit", true);
        var orders = customers.stream().map(this::awaiting).toList();

        upload(clerk, sheet("VIR M GROSS JUERGEN;" + TOTAL, "VIR MME ZOE PETIT;" + TOTAL));

        assertThat(listed("MATCHED"))
                .extracting(it -> fields(it, "orderId", "matchedBy", "exactMatch"))
                .containsExactly(orders.getFirst() + " NAME_AND_AMOUNT false");
        assertThat(listed("UNMATCHED")).hasSize(1);
    }

    @Test
    void a_withdrawn_entry_frees_its_transfer_for_another_order() {
        var wrong = awaiting();
        var right = awaiting();
        upload(clerk, sheet(reference(wrong) + ";9000"));
        var stale = listed("MATCHED");
        confirm(clerk, stale, true);
        assign(clerk, stale.getFirst(), right, "TOO_LITTLE").assertProblem(409, "TRANSFER_DECIDED");

        var entry = shop.admin.get(wrong).text("/offlinePayment/entries/0/id");
        clerk.delete("/api/orders/" + wrong + "/money-entries/" + entry).expect(200);

        assertThat(confirm(clerk, stale, true)).containsExactly("CHANGED");
        var freed = listed("UNMATCHED").getFirst();
        var rejected = assign(clerk, freed, right, "PAYS");
        rejected.assertProblem(409, "EFFECT_NOT_ACCEPTED");
        assertThat(
                        assign(clerk, freed, right, rejected.text("effect"))
                                .expect(200)
                                .text("matchedBy"))
                .isEqualTo("STAFF");
        assign(clerk, freed, right, "TOO_LITTLE").expect(200);
        assertThat(received(wrong)).isEmpty();
        assertThat(received(right)).containsExactly(9_000L);
    }

    @Test
    void a_reversal_another_currency_and_another_account_are_shown_and_never_counted() {
        var order = awaiting();
        var file =
                statement()
                        .credit(paying(order))
                        .add(Kind.REVERSAL, "KRW", paying(order))
                        .add(Kind.CREDIT, "USD", withText("Kim", 790, reference(order)))
                        .account(OTHER_IBAN)
                        .credit(withText("Kim", 5_000, reference(order)))
                        .credit(withText("Aunt Mary", 50_000, "Happy birthday"))
                        .inVersion("08");

        var uploaded = upload(clerk, file);

        assertThat(counts(uploaded)).isEqualTo("matched 1, notCounted 3, onOtherAccounts 1");
        assertThat(uploaded.text("/otherAccounts/0")).isEqualTo(OTHER_IBAN);
        var shown = listed("NOT_COUNTED");
        assertThat(shown)
                .extracting(it -> fields(it, "notCountedReason", "decimalAmount"))
                .containsExactlyInAnyOrder(
                        "REVERSAL -79000", "OTHER_CURRENCY 790.00", "OTHER_ACCOUNT 5000");
        assertThat(confirm(clerk, shown, false)).containsOnly("NOT_COUNTED");
        assign(clerk, shown.getFirst(), awaiting(), "PAYS")
                .assertProblem(409, "TRANSFER_NOT_COUNTED");

        assertThat(dismiss(clerk, shown)).containsOnly("DONE");
        assertThat(fields(listed("MATCHED").getFirst(), "effect", "exactMatch"))
                .isEqualTo("REVERSED false");
        assertThat(confirm(clerk, listed("MATCHED"), false)).containsExactly("NOT_ACCEPTED");
        assertThat(received(order)).isEmpty();
    }

    @Test
    void a_transfer_counts_once_the_settings_have_its_account() {
        var file = statement().account(OTHER_IBAN).credit(paying(awaiting())).inVersion("02");
        upload(clerk, file);

        useAccount(OTHER_IBAN);
        upload(clerk, file);

        assertThat(listed("OPEN")).extracting(it -> fields(it, "effect")).containsExactly("PAYS");
    }

    @Test
    void a_dismissed_transfer_stays_away_until_staff_open_it_again() {
        var file = sheet("Interest;12");
        upload(clerk, file);
        var shown = listed("UNMATCHED");

        assertThat(dismiss(clerk, shown)).containsExactly("DONE");
        upload(clerk, file);
        assertThat(listed("OPEN")).isEmpty();

        clerk.delete(pathOf(shown.getFirst()) + "/dismissal").expect(200);
        assertThat(listed("UNMATCHED")).hasSize(1);
    }

    @Test
    void one_lookup_finds_the_orders_of_a_batch_whose_transfer_is_undecided(
            @Autowired MatchedTransferLookup lookup, @Autowired OrderRepository orders) {
        var matched = awaiting();
        var predecessor = awaiting();
        var successor = awaiting();
        var own = awaiting(clerk);
        var file =
                statement().credit(paying(matched)).credit(paying(predecessor)).credit(paying(own));
        upload(clerk, file.inVersion("08")).expect(200);
        var batch = Set.of(matched, successor, own);
        assertThat(lookup.withUndecidedTransfer(orders.findAll(batch))).containsOnlyKeys(matched);

        var reinstate = "update customer_order set reinstates = ?::uuid where id = ?";
        jdbc.sql(reinstate).params(predecessor.value(), successor.value()).update();
        var found = lookup.withUndecidedTransfer(orders.findAll(batch));
        jdbc.sql(reinstate).param(null).param(successor.value()).update();

        assertThat(found).containsOnlyKeys(matched, successor);
    }

    @Test
    void a_clerk_cannot_keep_an_own_order_open_with_a_file() {
        var own = awaiting(clerk);
        upload(clerk, statement().credit(paying(own)).inVersion("08")).expect(200);
        assertThat(listed("MATCHED")).hasSize(1);

        TestClock.RUNNING.advanceTo(clerk.get(own).time("/paymentDueAt"));

        clerk.awaitStatus(own, "TIMEOUT");
    }

    @Test
    void a_clerk_cannot_pay_an_own_order_with_a_file_even_through_a_colleague() {
        var own = awaiting(clerk);
        var colleague = shop.newStaff("SUPPORT");
        var file = sheet(reference(own) + ";" + TOTAL, "Stranger;" + TOTAL);
        upload(clerk, file);
        upload(clerk, file);
        var shown = listed("MATCHED");
        var strangers = listed("UNMATCHED").getFirst();

        assertThat(confirm(clerk, shown, true)).containsExactly("OWN_ORDER");
        assertThat(dismiss(clerk, shown)).containsExactly("OWN_ORDER");
        assign(clerk, strangers, own, "PAYS").assertProblem(403, "OWN_ORDER");
        assertThat(confirm(colleague, shown, true)).containsExactly("OWN_UPLOAD");
        assign(colleague, strangers, own, "OWN_UPLOAD").assertProblem(403, "OWN_UPLOAD");
        assertThat(received(own)).isEmpty();

        upload(colleague, file);
        assertThat(confirm(colleague, shown, false)).containsExactly("DONE");
    }

    @Test
    void a_file_with_one_unreadable_row_stores_nothing() {
        var rejected = upload(clerk, sheet("Kim;1000", "Lee;much"));
        var future = "Date;Description;Amount;Debit\n%s;Kim;1".formatted(today.plusDays(30));

        rejected.assertProblem(400, "INVALID_REQUEST");
        assertThat(fields(rejected.body(), "fileError", "fileRow"))
                .isEqualTo("UNREADABLE_AMOUNT 3");
        assertThat(upload(clerk, future.getBytes(UTF_8)).text("fileError"))
                .isEqualTo("UNREADABLE_DATE");
        assertThat(listed("OPEN")).isEmpty();
    }

    @Test
    void names_are_erased_with_their_account_and_rows_once_no_file_can_bring_them_back(
            @Autowired HousekeepingJob housekeeping, @Autowired BankTransferRepository transfers) {
        var order = awaiting(shop.customer);
        var file = statement().credit(paying(order)).credit(withText("Lee", 5)).inVersion("02");
        upload(clerk, sheet("Kim;" + TOTAL));
        assertThat(counts(upload(clerk, file)))
                .isEqualTo("unmatched 1, duplicates 1, secondTexts 1");
        try (TestTopic<UserEvent> users = TestTopic.open(Topics.USER_EVENTS)) {
            users.send(new CustomerDeleted(shop.customer.id(), 3, TestClock.now()));
        }

        await().untilAsserted(() -> {
            housekeeping.purge(transfers);
            assertThat(listed("OPEN"))
                    .extracting(it -> fields(it, "payer", "remittance", "secondText").strip())
                    .containsExactlyInAnyOrder("", "Lee");
        });
        assertThat(counts(upload(clerk, file))).isEqualTo("duplicates 2");

        jdbc.sql(
                        """
                        update bank_transfer
                        set booked_on = booked_on - 93, uploaded_at = uploaded_at - interval '93 days'
                        """)
                .update();
        housekeeping.purge(transfers);
        var old = new ProwideStatement(IBAN, today.minusDays(93)).credit(withText("Lee", 5));
        assertThat(counts(upload(clerk, old.inVersion("02")))).isEqualTo("tooOld 1");
        assertThat(listed("OPEN")).isEmpty();
    }

    private void useAccount(String number) {
        shop.admin
                .put(
                        "/api/settings/payment-methods",
                        """
                        {"basedOn":%d,"value":{"offered":[{"method":"TRANSFER","groupIds":[]}],
                         "atPickupWithin":"PT72H","transferWithin":"PT48H",
                         "account":{"bank":"Vine Bank","number":"%s","holder":"WineMall"}}}
                        """
                                .formatted(readModel.get().version(), number))
                .expect(200);
    }

    private OrderId awaiting() {
        return awaiting(shop.newCustomer());
    }

    /// Returns an order of [Shop#TOTAL] whose customer has chosen to pay by transfer.
    private OrderId awaiting(Client customer) {
        var lines = Shop.linesOf(Shop.LINES.toArray(OrderLine[]::new));
        var order = customer.post("/api/orders", lines).expect(202).orderId();
        shop.saga.send(Shop.completed(order, Shop.DISCOUNT, 0, Shop.WINDOW));
        customer.awaitStatus(order, "NOTPAYED");
        var choice =
                "{\"method\":\"TRANSFER\",\"fulfilment\":{\"type\":\"PICKUP\",\"storeId\":%s}}"
                        .formatted(customer.get("/api/stores").at("/0/id"));
        customer.put("/api/orders/" + order + "/payment-method", choice).expect(200);
        return order;
    }

    private OrderId paid() {
        return paid(shop.newCustomer());
    }

    private OrderId paid(Client customer) {
        var order = awaiting(customer);
        upload(clerk, sheet("VIR X " + reference(order) + ";" + TOTAL));
        confirm(clerk, listed("MATCHED"), false);
        awaitPaid(order);
        return order;
    }

    /// @param rows each with a text and a signed amount
    private byte[] signedSheet(String... rows) {
        return Stream.of(rows)
                .map(it -> today + ";" + it)
                .collect(Collectors.joining("\n", "Date;Libellé;Montant\n", ""))
                .getBytes(UTF_8);
    }

    private ProwideStatement statement() {
        return new ProwideStatement(IBAN, today);
    }

    /// The column of debits shows the direction, so no question is open.
    ///
    /// @param rows each with a text and an amount
    private byte[] sheet(String... rows) {
        var file = new StringBuilder("Date;Libellé;Crédit;Débit\n");
        List.of(rows).forEach(row -> file.append(today).append(';').append(row).append('\n'));
        return file.toString().getBytes(UTF_8);
    }

    private static String reference(OrderId order) {
        return TransferReference.of(order).formatted();
    }

    private static Transfer paying(OrderId order) {
        return withText("Kim", TOTAL, reference(order));
    }

    private static TestResponse upload(Client by, byte[] file) {
        return send(by, "", file);
    }

    private static TestResponse send(Client by, String suffix, byte[] file) {
        return by.with("Content-Type", "application/octet-stream")
                .send("POST", "/api/bank-statements" + suffix, file);
    }

    /// @param rows each with a payer, a direction, an amount and a text
    private byte[] dutchSheet(String... rows) {
        return Stream.of(rows)
                .map(it -> today + ";" + it)
                .collect(
                        Collectors.joining(
                                "\n", "Datum;Naam / Omschrijving;Af Bij;Bedrag;Mededelingen\n", ""))
                .getBytes(UTF_8);
    }

    private void awaitPaid(OrderId order) {
        shop.saga.await(order, PaymentAuthorized.class);
        shop.saga.commitStock(order);
        shop.admin.awaitStatus(order, "PREPARING");
    }

    private String holdOf(OrderId order) {
        return shop.admin.get(order).body().path("hold").asString("");
    }

    /// Returns the numbers of an upload that are not 0.
    private static String counts(TestResponse uploaded) {
        return uploaded.expect(200).body().properties().stream()
                .filter(it -> it.getValue().isNumber() && it.getValue().asInt() > 0)
                .map(it -> it.getKey() + " " + it.getValue())
                .collect(Collectors.joining(", "));
    }

    private List<JsonNode> listed(String state) {
        var page = shop.newStaff("ACCOUNTING").get("/api/bank-transfers?state=" + state);
        return page.expect(200).at("/content").valueStream().toList();
    }

    private static String fields(JsonNode row, String... names) {
        return List.of(names).stream()
                .map(it -> row.path(it).asString(""))
                .collect(Collectors.joining(" "));
    }

    private static String pathOf(JsonNode transfer) {
        return "/api/bank-transfers/" + transfer.get("id").asString();
    }

    /// @param accepts whether staff accept the effect that the list has shown
    private static List<String> confirm(Client by, List<JsonNode> transfers, boolean accepts) {
        var chosen =
                transfers.stream()
                        .map(it ->
                                "{\"id\":%s,\"orderId\":%s,\"accept\":%s}"
                                        .formatted(
                                                it.get("id"),
                                                it.get("orderId"),
                                                accepts ? it.get("effect") : null))
                        .toList();
        return by.post("/api/bank-transfers/confirmations", "{\"transfers\":" + chosen + "}")
                .expect(200)
                .values("result");
    }

    private static TestResponse assign(
            Client by, JsonNode transfer, OrderId order, String accepted) {
        return by.post(
                pathOf(transfer) + "/assignment",
                "{\"orderId\":\"%s\",\"accept\":\"%s\"}".formatted(order, accepted));
    }

    private static List<String> dismiss(Client by, List<JsonNode> transfers) {
        var ids = transfers.stream().map(it -> it.get("id")).toList();
        return by.post("/api/bank-transfers/dismissals", "{\"ids\":" + ids + "}")
                .expect(200)
                .values("result");
    }

    private List<Long> received(OrderId order) {
        return jdbc.sql(
                        "select amount from money_entry where order_id = ? and withdrawn_at is null")
                .param(order.value())
                .query(Long.class)
                .list();
    }
}
