package com.winemall.order.invoices;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.TrialSwitch;
import com.winemall.order.orders.changes.ChangeNumberRepository;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.order.shop.DataLossGate;
import com.winemall.order.shop.DataLossShippingGate;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipInputStream;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

/// Each test has a prefix of its own, and so a series that begins with 1.
@OrderServiceTest
class InvoiceIT {

    /// The first document loads the libraries and the font, which is slow on a busy machine.
    private static final Duration FIRST_RENDERING = Duration.ofMinutes(2);

    private static final AtomicInteger PREFIXES = new AtomicInteger();

    private final String prefix = "P" + PREFIXES.incrementAndGet() + "-";
    private final JdbcClient jdbc;
    private final SettingsReadModel settings;
    private final InMemoryUserClient users;
    private final ChangeNumberRepository changes;
    private final InvoiceTaskRepository tasks;
    private final InvoiceIssuer issuer;
    private final InvoiceJob job;
    private final TransactionOperations transaction;
    @AutoClose private final Shop shop;

    InvoiceIT(
            JdbcClient jdbc,
            SettingsReadModel settings,
            InMemoryUserClient users,
            ChangeNumberRepository changes,
            InvoiceTaskRepository tasks,
            InvoiceIssuer issuer,
            InvoiceJob job,
            TransactionOperations transaction,
            @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.settings = settings;
        this.users = users;
        this.changes = changes;
        this.tasks = tasks;
        this.issuer = issuer;
        this.job = job;
        this.transaction = transaction;
        this.shop = new Shop(port);
        users.add(shop.customer.id(), "Jane Roe", true);
    }

    @AfterEach
    void reset_invoicing(@Autowired TrialSwitch trial, @Autowired DataLossGate gate) {
        users.setUnavailable(false);
        trial.set(false);
        jdbc.sql("delete from database_data_loss").update();
        jdbc.sql("delete from settings_change").update();
        // After a data loss, the service stores its settings again by itself.
        await().until(() -> {
            settings.store("{\"version\":%d}".formatted(settings.get().version() + 1));
            settings.refresh();
            return settings.get().invoices().periods().isEmpty() && !gate.isSellingStopped();
        });
    }

    @Test
    void a_payment_gets_an_invoice_and_its_refund_a_credit_note() throws IOException {
        var earlier = shop.paid();
        setInvoicing(true);
        try (var topic = TestTopic.open(Topics.ORDER_INVOICES)) {
            var order = shop.paid();
            shop.refund(earlier, 1_000).expect(201);
            shop.refund(order, 5_000).expect(201);

            var documents = awaitDocuments(order, 2);

            assertThat(documents.values("number")).containsExactly(number(1), number(2));
            assertThat(documents.values("kind")).containsExactly("INVOICE", "CREDIT_NOTE");
            assertThat(documents.values("total")).containsExactly("79000", "5000");
            assertThat(documents.values("corrects")).containsExactly(number(1));
            assertThat(documents.values("buyer")).containsOnly("Jane Roe");
            assertThat(topic.await(2, it -> it.orderId().equals(order)))
                    .extracting(InvoiceIssued::number, InvoiceIssued::total)
                    .containsExactlyInAnyOrder(tuple(number(1), 79_000L), tuple(number(2), 5_000L));
            assertThat(shop.get(earlier, "/invoices").at("invoices")).isEmpty();
            putAddress(shop.customer, earlier, "Bistro")
                    .assertProblem(409, "BILLING_ADDRESS_FIXED");
            assertThat(findingsAbout(order, earlier)).isEmpty();
            assertThat(numbersInStatement(order)).containsExactly(number(1), number(2));
            assertThat(numbersInStatement(earlier)).containsOnly("");
        }
    }

    private List<String> numbersInStatement(OrderId order) throws IOException {
        var today = LocalDate.ofInstant(TestClock.now(), settings.get().zone());
        var path = "/api/payments/statement?from=" + today.minusDays(1) + "&until=" + today;
        var file = shop.admin.with("Accept", XlsxWriter.TYPE).get(path).expect(200);
        var cells = new DataFormatter();
        try (var workbook = new XSSFWorkbook(new ByteArrayInputStream(file.response().body()))) {
            return StreamSupport.stream(workbook.getSheetAt(0).spliterator(), false)
                    .filter(row -> cells.formatCellValue(row.getCell(2)).equals(order.number()))
                    .map(row -> cells.formatCellValue(row.getCell(14)))
                    .toList();
        }
    }

    @Test
    void only_the_customer_support_and_accounting_read_a_document() {
        setInvoicing(true);
        var order = shop.paid();
        var id = issueDocuments(order, 1).text("/invoices/0/id");
        var pdf = "/api/invoices/" + id + "/pdf";

        var own = shop.customer.get(pdf).expect(200);

        assertThat(own.content()).startsWith("%PDF-");
        assertThat(own.header("Content-Disposition")).contains(number(1) + ".pdf");
        assertThat(shop.newStaff("ACCOUNTING").get(pdf).content()).isEqualTo(own.content());
        assertThat(shop.newStaff("SUPPORT").get(pdf).content()).isEqualTo(own.content());
        var lookup = "/lookups/invoices/" + id + "/pdf";
        assertThat(shop.visitor.asService().get(lookup).content()).isEqualTo(own.content());
        shop.customer.get(lookup).expect(403);
        shop.customer.get("/api/invoices").expect(403);
        for (var stranger : List.of(shop.newCustomer(), shop.newStaff("CELLAR"))) {
            stranger.get(pdf).assertProblem(404, "INVOICE_NOT_FOUND");
            stranger.get("/api/orders/" + order + "/invoices")
                    .assertProblem(404, "ORDER_NOT_FOUND");
        }
        putAddress(shop.newStaff("ACCOUNTING"), order, "Bistro").expect(404);
    }

    @Test
    void after_invoices_are_turned_off_only_an_invoiced_order_gets_a_document(
            @Autowired InMemoryPaymentProvider provider) {
        setInvoicing(true);
        var invoiced = shop.paid();
        setInvoicing(false);
        var later = shop.paid();

        provider.dispute(
                invoiced,
                new Dispute(
                        "dp_1", DisputeStatus.LOST, 9_000, "fraudulent", null, TestClock.now()));
        shop.report(invoiced);

        awaitAsTimePasses(Duration.ofSeconds(10))
                .atMost(FIRST_RENDERING)
                .until(() -> shop.get(invoiced, "/invoices").at("invoices").size() == 2);
        assertThat(awaitDocuments(invoiced, 2).values("reason"))
                .containsExactly("PAYMENT", "CHARGEBACK");
        assertThat(shop.get(later, "/invoices").at("invoices")).isEmpty();
        assertThat(findingsAbout(invoiced, later)).isEmpty();
    }

    @Test
    void a_customer_can_correct_the_address_twice_and_staff_at_any_time() {
        setInvoicing(true);
        var order = shop.paymentRequested();
        var given = putAddress(shop.customer, order, "Bistro A").expect(200);
        assertThat(given.text("/billingAddress/vatNumber")).isEqualTo("FR40303265045");
        shop.pay(order);
        issueDocuments(order, 1);

        putAddress(shop.customer, order, "Bistro B").expect(200);
        issueDocuments(order, 3);
        assertThat(putAddress(shop.customer, order, "Bistro B").at("pending").asBoolean())
                .isFalse();
        putAddress(shop.customer, order, "Bistro C").expect(200);
        issueDocuments(order, 5);
        putAddress(shop.customer, order, "Bistro D").assertProblem(409, "BILLING_ADDRESS_FIXED");
        putAddress(shop.newStaff("SUPPORT"), order, "Bistro E").expect(200);

        assertThat(awaitDocuments(order, 7).values("buyer"))
                .map(it -> it.substring("Bistro ".length()))
                .containsExactly("A", "A", "B", "B", "C", "C", "E");
        assertThat(shop.customer.get("/api/billing-addresses/latest").text("/address/company"))
                .isEqualTo("Bistro E");
        assertThat(findingsAbout(order)).isEmpty();
    }

    @Test
    void the_event_of_a_new_invoice_names_the_one_that_it_replaces() {
        setInvoicing(true);
        try (var topic = TestTopic.open(Topics.ORDER_INVOICES)) {
            var order = shop.paid();
            issueDocuments(order, 1);

            putAddress(shop.customer, order, "Bistro").expect(200);

            issueDocuments(order, 3);
            assertThat(topic.await(3, it -> it.orderId().equals(order)))
                    .extracting(InvoiceIssued::number, InvoiceIssued::corrects)
                    .containsExactlyInAnyOrder(
                            tuple(number(1), null),
                            tuple(number(2), number(1)),
                            tuple(number(3), number(1)));
        }
    }

    @Test
    void a_reinstated_order_has_the_billing_address_of_the_lapsed_one() {
        setInvoicing(true);
        var lapsed = shop.paymentRequested();
        putAddress(shop.customer, lapsed, "Bistro").expect(200);
        job.stop();
        try {
            var order = shop.paid();
            jdbc.sql("update customer_order set reinstates = ? where id = ?")
                    .params(lapsed.value(), order.value())
                    .update();

            await().atMost(FIRST_RENDERING)
                    .until(() -> issuer.handle(new InvoiceTaskRepository.Task(order, 0, 0)));

            var documents = shop.get(order, "/invoices");
            assertThat(documents.values("buyer")).containsExactly("Bistro");
            assertThat(documents.text("/billingAddress/company")).isEqualTo("Bistro");
        } finally {
            // The audits of other tests would find that the link is only planted.
            jdbc.sql("update customer_order set reinstates = null where reinstates = ?")
                    .param(lapsed.value())
                    .update();
            job.start();
        }
    }

    @Test
    void a_failure_stops_no_parcel_is_shown_and_leaves_no_gap() {
        setInvoicing(true);
        users.setUnavailable(true);
        var order = shop.delivered();

        awaitAsTimePasses().until(() -> status().values("orderId").contains(order.toString()));
        assertThat(status().values("error")).contains("user-service does not respond");
        assertThat(shop.get(order, "/invoices").at("pending").asBoolean()).isTrue();
        assertThat(findingsAbout(order)).isEmpty();

        // The next attempt fails after it has taken its number.
        jdbc.sql("alter table invoice add constraint planted check (false) not valid").update();
        try {
            users.setUnavailable(false);
            awaitAsTimePasses()
                    .atMost(FIRST_RENDERING)
                    .until(() -> status().content().contains("planted"));
        } finally {
            jdbc.sql("alter table invoice drop constraint planted").update();
        }

        assertThat(awaitDocuments(order, 1).values("number")).containsExactly(number(1));
        await().untilAsserted(() ->
                assertThat(status().values("orderId")).doesNotContain(order.toString()));
    }

    @Test
    void several_issuers_number_each_document_once() {
        setInvoicing(true);
        job.stop();
        List<OrderId> orders;
        try {
            orders = Stream.generate(shop::paid).limit(3).toList();
            Runnable issueAll =
                    () -> {
                        for (var order : orders) {
                            await().atMost(FIRST_RENDERING)
                                    .until(() ->
                                            issuer.handle(
                                                    new InvoiceTaskRepository.Task(order, 0, 0)));
                        }
                    };
            Stream.generate(() -> CompletableFuture.runAsync(issueAll, Thread::startVirtualThread))
                    .limit(3)
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            job.start();
        }

        assertThat(orders)
                .flatMap(it -> shop.get(it, "/invoices").values("number"))
                .containsExactly(number(1), number(2), number(3));
    }

    @Test
    void issuers_render_in_parallel_and_commit_in_the_order_of_their_numbers() {
        var results = issueTwoWhile(() -> jdbc.sql("lock table invoice in share mode").update());

        assertThat(results).containsExactly(true, true);
    }

    @Test
    void an_abandoned_reservation_leaves_no_gap(@Autowired InvoiceNumberRepository numbers) {
        var results = issueTwoWhile(() -> numbers.reserve(series()));

        assertThat(results).containsExactly(false, false);
    }

    /// Starts two issuers while a lock is held, and requires gapless numbers in the end.
    ///
    /// @return whether the first attempt of each succeeded
    private List<Boolean> issueTwoWhile(Runnable lock) {
        setInvoicing(true);
        job.stop();
        List<OrderId> orders;
        List<Boolean> results;
        try {
            orders = List.of(shop.paid(), shop.paid());
            var attempts =
                    transaction.execute(_ -> {
                        lock.run();
                        var started = orders.stream().map(this::startIssuing).toList();
                        await().atMost(FIRST_RENDERING)
                                .until(() ->
                                        started.stream().filter(it -> !it.isDone()).count()
                                                == waitingIssuers());
                        return started;
                    });
            results = attempts.stream().map(CompletableFuture::join).toList();
        } finally {
            job.start();
        }
        assertThat(orders)
                .flatMap(it -> awaitDocuments(it, 1).values("number"))
                .containsExactlyInAnyOrder(number(1), number(2));
        return results;
    }

    private CompletableFuture<Boolean> startIssuing(OrderId order) {
        return CompletableFuture.supplyAsync(
                () -> issuer.handle(new InvoiceTaskRepository.Task(order, 0, 0)),
                Thread.ofPlatform()::start);
    }

    /// Counts the issuers that have rendered, and wait for the previous number or for the table.
    private long waitingIssuers() {
        return jdbc.sql(
                        "select count(*) from pg_locks where not granted and (classid = hashtext(?)::oid or relation = 'invoice'::regclass)")
                .param(series())
                .query(Long.class)
                .single();
    }

    @Test
    void a_data_loss_stops_documents_until_its_audit_and_begins_a_new_series(
            @Autowired DataLossShippingGate stop) {
        setInvoicing(true);
        var order = shop.paid();
        awaitDocuments(order, 1);
        List<String> series = new ArrayList<>();

        for (int loss = 1; loss <= 2; loss++) {
            // The database goes back to before the instance's heartbeat, and before any earlier
            // loss.
            jdbc.sql("with lost as (delete from database_data_loss) delete from database_heartbeat")
                    .update();
            putAddress(shop.admin, order, "Bistro " + loss).expect(200);
            assertThat(issuer.handle(new InvoiceTaskRepository.Task(order, 0, 0))).isFalse();

            awaitAsTimePasses().until(() -> !stop.readyForAudit().isEmpty());
            assertThat(shop.get(order, "/invoices").at("invoices")).hasSize(2 * loss - 1);
            stop.recordAudit(stop.readyForAudit());

            var numbers = awaitDocuments(order, 2 * loss + 1).values("number");
            assertThat(numbers.getLast()).matches(prefix + "\\d{4}-[0-9A-Z]{6}-000002");
            series.add(numbers.getLast());
            awaitNextSecondOfTheDatabase();
        }

        assertThat(series).doesNotHaveDuplicates();
        // Other tests may have advanced the clock by more than the week for which a loss is shown.
        jdbc.sql("update database_data_loss set noticed_at = ?")
                .param(utc(TestClock.now()))
                .update();
        assertThat(status().text("/dataLoss/lastNumber")).isEqualTo(series.getLast());
    }

    @Test
    void the_database_rejects_to_change_a_document_and_the_audit_finds_one_that_is_gone() {
        setInvoicing(true);
        var first = shop.paid();
        awaitDocuments(first, 1);
        var second = shop.paid();
        awaitDocuments(second, 1);

        for (var statement :
                List.of(
                        "update invoice set total = 1",
                        "update invoice set pdf = ''",
                        "update invoice set erased_at = issued_at, content = null, pdf = null",
                        "delete from invoice",
                        "truncate invoice")) {
            assertThatThrownBy(() -> jdbc.sql(statement).update())
                    .isInstanceOf(DataIntegrityViolationException.class);
        }

        awaitNothingToDo(second);
        behindTheTrigger("delete from invoice where order_id = '%s'".formatted(second));
        try {
            await().untilAsserted(() ->
                    assertThat(findingsAbout(first, second))
                            .containsExactlyInAnyOrder(
                                    "INVOICES_MATCH_BOOKINGS", "INVOICE_NUMBERS_HAVE_NO_GAP"));
        } finally {
            behindTheTrigger("delete from invoice where order_id = '%s'".formatted(first));
        }
    }

    @Test
    void a_former_customers_document_stays_for_its_years_and_is_then_erased(
            @Autowired InvoiceRetention retention) {
        setInvoicing(true);
        var order = shop.paymentRequested();
        putAddress(shop.customer, order, "Bistro").expect(200);
        shop.deliver(shop.pay(order));
        var pdf = "/api/invoices/%s/pdf".formatted(awaitDocuments(order, 1).text("/invoices/0/id"));
        awaitNothingToDo(order);
        var tooLate = Duration.ofDays(366 * 11);
        purge(retention, tooLate);
        shop.admin.get(pdf).expect(200);

        try (var userEvents = TestTopic.open(Topics.USER_EVENTS)) {
            userEvents.send(new CustomerDeleted(shop.customer.id(), 3, TestClock.now()));
        }
        await().until(() -> {
            purge(retention, Duration.ofDays(365 * 10));
            return !shop.get(order, "/invoices").has("billingAddress");
        });
        shop.admin.get(pdf).expect(200);

        purge(retention, tooLate);

        shop.admin.get(pdf).assertProblem(404, "INVOICE_NOT_FOUND");
        var left = shop.get(order, "/invoices");
        assertThat(left.values("number")).containsExactly(number(1));
        assertThat(left.content()).doesNotContain("Bistro").contains("\"pending\":false");
        assertThat(findingsAbout(order)).isEmpty();
    }

    @Test
    void accounting_pages_through_a_month_and_downloads_it() throws IOException {
        setInvoicing(true);
        var order = shop.paid();
        shop.refund(order, 5_000).expect(201);
        var month = issueDocuments(order, 2).text("/invoices/1/date").substring(0, 7);
        var accountant = shop.newStaff("ACCOUNTING");

        var newest = accountant.get("/api/invoices?size=1&month=" + month);
        var next = accountant.get("/api/invoices?size=1&after=" + newest.text("/content/0/id"));
        var archive = accountant.get("/api/invoices/archive?month=" + month).expect(200);

        assertThat(newest.text("/content/0/number")).isEqualTo(number(2));
        assertThat(next.text("/content/0/number")).isEqualTo(number(1));
        assertThat(accountant.get("/api/invoices?month=2001-01").expect(200).at("content"))
                .isEmpty();
        accountant.get("/api/invoices/archive?month=2027-13").expect(400);
        Map<String, String> files = new HashMap<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(archive.response().body()))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(files.get(number(2) + ".pdf")).startsWith("%PDF-");
        assertThat(files.get("list.csv").lines()).hasSameSizeAs(files.keySet());
        assertThat(files.get("list.csv").lines().toList().getLast())
                .contains(number(2), "CREDIT_NOTE", number(1), ",-5000,\"KRW\"");
    }

    @Test
    void a_gift_and_its_refund_are_billed_to_the_buyer() {
        setInvoicing(true);
        var order = shop.paymentRequested();
        var delivery =
                """
                {"type":"DELIVERY","address":{"recipient":"Kim","phone":"010-1234-5678",
                 "postalCode":"04524","line1":"Seoul"}}
                """;
        shop.customer.put("/api/orders/" + order + "/fulfilment", delivery).expect(200);
        shop.pay(order);
        shop.refund(order, 5_000).expect(201);

        assertThat(awaitDocuments(order, 2).values("buyer"))
                .containsExactly("Jane Roe", "Jane Roe");
    }

    @Test
    void a_malformed_vat_number_reaches_no_invoice() {
        setInvoicing(true);
        var order = shop.paymentRequested();

        var seller = save("{\"enabled\":true,\"vatNumber\":\"FR12\"}");
        var buyer =
                shop.customer.put(
                        "/api/orders/" + order + "/billing-address",
                        address("Bistro").replace("fr 40 303 265 045", "FR12"));

        assertThat(seller.expect(400).invalidField()).isEqualTo("value.vatNumber");
        assertThat(buyer.expect(400).invalidField()).isEqualTo("vatNumber");
    }

    @Test
    void a_trial_has_its_own_series_which_the_live_shop_does_not_list(
            @Autowired TrialSwitch trial) {
        trial.set(true);
        setInvoicing(true);
        var order = shop.paid();

        assertThat(awaitDocuments(order, 1).values("number")).containsExactly("TEST-" + number(1));

        trial.set(false);
        assertThat(shop.admin.get("/api/invoices").expect(200).values("number"))
                .noneMatch(it -> it.contains(prefix));
    }

    @Test
    void an_instance_that_is_still_in_trial_mode_leaves_the_work_of_the_live_shop(
            @Autowired TrialSwitch trial) {
        setInvoicing(true);
        job.stop();
        OrderId order;
        try {
            order = shop.paid();
            tasks.add(List.of(order), TestClock.now());
            long cursor = tasks.cursor();

            trial.set(true);
            assertThat(tasks.orders()).doesNotContain(order);
            tasks.moveCursor(changes.last());
            trial.set(false);

            assertThat(tasks.cursor()).isEqualTo(cursor);
            assertThat(tasks.orders()).contains(order);
        } finally {
            job.start();
        }

        assertThat(awaitDocuments(order, 1).values("number")).containsExactly(number(1));
    }

    @Test
    void invoices_need_a_tax_number_and_a_prefix_that_can_name_a_file() {
        settings.store(
                """
                {"version":%d,"region":{"country":"FR"},"merchant":{"businessNumber":null}}
                """
                        .formatted(settings.get().version() + 1));
        settings.refresh();

        assertThat(save("{\"enabled\":true}").expect(400).invalidField())
                .isEqualTo("value.vatNumber");
        for (var invalid : List.of("a/b", "TEST-", "-A")) {
            assertThat(
                            save("{\"enabled\":false,\"prefix\":\"%s\"}".formatted(invalid))
                                    .invalidField())
                    .isEqualTo("value.prefix");
        }
    }

    @Test
    void the_default_buyer_has_the_delivery_address_only_if_it_is_their_own() {
        var anna = users.add("Anna Roth", true);
        var customer = shop.as(anna.id());
        var order =
                """
                {"lines":[{"productId":"%s","quantity":1}],"fulfilment":{"type":"DELIVERY","address":{
                 "recipient":"%s","phone":"010-1234-5678","postalCode":"04524","line1":"1 Sejong-daero"}}}
                """;
        var own =
                customer.post("/api/orders", order.formatted(UUID.randomUUID(), "ROTH Anna"))
                        .orderId();
        var gift =
                customer.post("/api/orders", order.formatted(UUID.randomUUID(), "Lee Jun"))
                        .orderId();

        assertThat(shop.admin.get("/api/orders/" + own + "/default-buyer").values("line1"))
                .containsExactly("1 Sejong-daero");
        assertThat(customer.get("/api/orders/" + gift + "/default-buyer").body())
                .hasToString("{\"name\":\"Anna Roth\"}");
        shop.newCustomer().get("/api/orders/" + own + "/default-buyer").expect(404);
    }

    @Test
    void a_shop_without_invoices_takes_no_billing_address() {
        putAddress(shop.customer, shop.paymentRequested(), "Bistro")
                .assertProblem(409, "BILLING_ADDRESS_FIXED");
    }

    private void setInvoicing(boolean on) {
        save("{\"enabled\":%s,\"prefix\":\"%s\"}".formatted(on, prefix)).expect(200);
    }

    private TestResponse save(String value) {
        return shop.admin.put(
                "/api/settings/invoices",
                "{\"basedOn\":%d,\"value\":%s}".formatted(settings.get().version(), value));
    }

    private String number(int inSeries) {
        return InvoiceRepository.number(series(), inSeries);
    }

    private String series() {
        return prefix + TestClock.now().atZone(settings.get().zone()).getYear();
    }

    private TestResponse awaitDocuments(OrderId order, int count) {
        return awaitAsTimePasses()
                .atMost(FIRST_RENDERING)
                .until(
                        () -> shop.get(order, "/invoices").expect(200),
                        it -> it.at("invoices").size() == count);
    }

    /// Like [#awaitDocuments], without waiting for the next run of the job.
    private TestResponse issueDocuments(OrderId order, int count) {
        return await().atMost(FIRST_RENDERING)
                .until(
                        () -> {
                            issuer.handle(new InvoiceTaskRepository.Task(order, 0, 0));
                            return shop.get(order, "/invoices").expect(200);
                        },
                        it -> it.at("invoices").size() == count);
    }

    private void awaitNothingToDo(OrderId order) {
        await().until(() ->
                !changes.ordersChangedAfter(tasks.cursor()).contains(order)
                        && !tasks.orders().contains(order));
    }

    private static TestResponse putAddress(Client by, OrderId order, String company) {
        return by.put("/api/orders/" + order + "/billing-address", address(company));
    }

    private static String address(String company) {
        return """
        {"name":"Jane Roe","company":"%s","line1":"1 rue du Port","postalCode":"69002",
         "town":"Lyon","country":"FR","vatNumber":"fr 40 303 265 045"}
        """
                .formatted(company);
    }

    private TestResponse status() {
        return shop.admin.get("/api/invoices/status").expect(200);
    }

    /// Returns the ids of the rules about invoices that name one of these orders.
    private List<String> findingsAbout(OrderId... orders) {
        return shop.brokenChecks().stream()
                .filter(check -> Stream.of(orders).anyMatch(it -> check.contains(it.toString())))
                .map(check -> JsonMapper.shared().readTree(check).get("ruleId").asString())
                .filter(rule -> rule.startsWith("INVOICE"))
                .toList();
    }

    private void behindTheTrigger(String statement) {
        jdbc.sql(
                        """
                        do $$ begin
                            alter table invoice disable trigger invoice_never_changes;
                            %s;
                            alter table invoice enable trigger invoice_never_changes;
                        end $$
                        """
                                .formatted(statement))
                .update();
    }

    /// The clock is not advanced by years, because all tests share it.
    private void purge(InvoiceRetention retention, Duration later) {
        new HousekeepingJob(List.of(), jdbc, Clock.offset(TestClock.RUNNING, later))
                .purge(retention);
    }

    /// In a real shop, the audit between two losses takes at least ten seconds of this clock.
    private void awaitNextSecondOfTheDatabase() {
        await().until(() ->
                jdbc.sql(
                                "select now() > max(noticed_at) + interval '1 second' from database_data_loss")
                        .query(Boolean.class)
                        .single());
    }
}
