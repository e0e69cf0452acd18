package com.winemall.local.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// 200 customers pay by transfer and get their invoices, and some are refunded. order-service is
/// killed while it issues the documents.
public final class InvoicesDemo extends LocalDemo {

    private static final int CUSTOMERS = 200;
    private static final int BOTTLES_EACH = 2;
    private static final int REFUNDS = 20;
    private static final int CREDIT_NOTES = REFUNDS + 1;
    private static final long GOODWILL = 5_000;
    private static final int CRASH_AFTER_DOCUMENTS = 10;
    private static final int PAGE_SIZE = 100;
    private static final Duration ISSUING = Duration.ofMinutes(2);

    private final Runnable crash;

    /// Each run has a series of its own, whose numbers therefore have to begin with 1.
    private final String prefix =
            "D" + Long.toString(Instant.now().getEpochSecond(), 36).toUpperCase(Locale.ROOT) + "-";

    private final Map<String, Transfer> transfersByOrder = new ConcurrentHashMap<>();
    private final Map<String, Customer> customersByOrder = new ConcurrentHashMap<>();
    private String wine = "";
    private long refunded;

    /// @param crash an action that kills order-service and waits for its restart
    public InvoicesDemo(
            Ports ports, MallClient mall, String adminToken, Runnable crash, PrintWriter out) {
        super(ports, mall.withRetries(), adminToken, out);
        this.crash = crash;
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException {
        step("The merchant enables invoices and payment by bank transfer.");
        wine = new OfferClient(mall, admin).wine("Invoiced Cuvée", CUSTOMERS * BOTTLES_EACH);
        var original = get("/api/settings").get("settings");
        var methods = withTransfer(original.get("paymentMethods"));
        try {
            saveSettings("payment-methods", methods);
            saveSettings("invoices", withInvoices(original.get("invoices")));
            customersOrder();
            uploadTwice(
                    statement(
                            methods.at("/account/number").asString(),
                            Currency.getInstance(original.at("/region/currency").asString())));
            confirm();
            killWhileIssuing();
            refund();
            receiveReturn();
            checkTotals();
        } finally {
            saveSettings("invoices", original.get("invoices"));
            saveSettings("payment-methods", original.get("paymentMethods"));
        }
        return finish();
    }

    private static JsonNode withTransfer(JsonNode methods) {
        var changed = (ObjectNode) methods.deepCopy();
        var offered = changed.putArray("offered");
        for (var method : List.of("PROVIDER", "TRANSFER")) {
            offered.addObject().put("method", method).putArray("groupIds");
        }
        if (!changed.hasNonNull("account")) {
            changed.putObject("account")
                    .put("bank", "Example Bank")
                    .put("number", "000-000-000000")
                    .put("holder", "WineMall");
        }
        return changed;
    }

    private JsonNode withInvoices(JsonNode invoicing) {
        var changed = (ObjectNode) invoicing.deepCopy();
        return changed.put("enabled", true)
                .put("prefix", prefix)
                .put("vatNumber", invoicing.path("vatNumber").asString("KR0000000000"));
    }

    private void customersOrder() {
        step("%d customers order %d bottles each, and choose a transfer.", CUSTOMERS, BOTTLES_EACH);
        var store = get("/api/stores").get(0).get("id").asString();
        start(newCustomers(CUSTOMERS).stream().<Runnable>map(it -> () -> order(it, store)).toList())
                .join();
    }

    private void order(Customer customer, String store) {
        var token = customer.accessToken();
        var body =
                Map.of(
                        "lines",
                        List.of(Map.of("productId", wine, "quantity", BOTTLES_EACH)),
                        "fulfilment",
                        Map.of("type", "PICKUP", "storeId", store));
        var headers = Map.of("Idempotency-Key", wine, "Prefer", "wait=10");
        var id =
                retry(() -> mall.post("/api/orders", token, body, headers))
                        .expect(202)
                        .body()
                        .get("id")
                        .asString();
        var path = "/api/orders/" + id;
        retry(() -> mall.get(path, token), it -> !statusOf(it).equals("PENDING"));
        var order =
                retry(() -> mall.put(path + "/payment-method", token, Map.of("method", "TRANSFER")))
                        .expect(200)
                        .body();
        var reference = get(path + "/payment-methods", token).get("reference").asString();
        customersByOrder.put(id, customer);
        transfersByOrder.put(
                id, new Transfer(customer.name(), order.get("total").asLong(), reference));
    }

    /// Writes the statement in camt.053, as the merchant's bank would.
    private byte[] statement(String account, Currency currency) {
        var today = LocalDate.now(ZoneOffset.UTC);
        var entries =
                transfersByOrder.values().stream()
                        .map(it -> it.entry(today, currency))
                        .collect(Collectors.joining());
        return """
        <?xml version="1.0" encoding="UTF-8"?>
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
        <Id>%s</Id><Acct><Id><Othr><Id>%s</Id></Othr></Id></Acct>
        %s</Stmt></BkToCstmrStmt></Document>
        """
                .formatted(prefix, account, entries)
                .getBytes(UTF_8);
    }

    private void uploadTwice(byte[] statement) {
        step("Staff upload the bank statement, and then upload it again.");
        var first = upload(statement);
        var second = upload(statement);
        check("transfers matched by the first upload", CUSTOMERS, first.get("matched").asLong());
        check(
                "duplicates detected in the second upload",
                CUSTOMERS,
                second.get("duplicates").asLong());
    }

    private JsonNode upload(byte[] statement) {
        return mall.upload("/api/bank-statements", admin, "application/octet-stream", statement)
                .expect(200)
                .body();
    }

    private void confirm() {
        step("Two clerks confirm all matches at the same time.");
        var bodies =
                all("/api/bank-transfers?state=MATCHED&")
                        .filter(it -> transfersByOrder.containsKey(it.get("orderId").asString()))
                        .map(it -> Map.of("id", it.get("id"), "orderId", it.get("orderId")))
                        .gather(Gatherers.windowFixed(PAGE_SIZE))
                        .map(it -> Map.of("transfers", it))
                        .toList();
        Runnable clerk =
                () ->
                        bodies.forEach(body ->
                                retry(() ->
                                                mall.post(
                                                        "/api/bank-transfers/confirmations",
                                                        admin,
                                                        body))
                                        .expect(200));
        start(List.of(clerk, clerk)).join();
    }

    private void killWhileIssuing() throws InterruptedException {
        step("The shop issues the invoices at a quiet moment, and order-service is killed.");
        await("the first invoices are issued", ISSUING, () -> issued() >= CRASH_AFTER_DOCUMENTS);
        long before = issued();
        crash.run();
        out.printf("  killed after %d of %d invoices%n", before, CUSTOMERS);
        check("killed mid-run", before > 0 && before < CUSTOMERS);
    }

    /// A refund enters the books, and gets its credit note, when staff have paid it.
    private void refund() {
        step("%d customers are refunded for a bottle or part of the price.", REFUNDS);
        var orders = List.copyOf(transfersByOrder.keySet());
        for (int i = 0; i < REFUNDS; i++) {
            var path = "/api/orders/" + orders.get(i);
            var body =
                    i % 2 == 0
                            ? Map.of("reason", "Torn label", "restock", false, "amount", GOODWILL)
                            : Map.of(
                                    "reason",
                                    "One bottle too many",
                                    "restock",
                                    true,
                                    "lines",
                                    List.of(Map.of("productId", wine, "quantity", 1)));
            var key = Map.of("Idempotency-Key", "refund-" + orders.get(i));
            retry(() -> mall.get(path, admin), it -> statusOf(it).equals("PREPARING"));
            settle(retry(() -> mall.post(path + "/refunds", admin, body, key)).expect(201).body());
        }
    }

    private void receiveReturn() {
        step("A customer announces each bottle separately, and staff receive them as one return.");
        var id = List.copyOf(transfersByOrder.keySet()).get(REFUNDS);
        var path = "/api/orders/" + id;
        retry(() -> mall.get(path, admin), it -> statusOf(it).equals("PREPARING"));
        retry(() -> mall.post(path + "/readiness", admin, Map.of())).expect(200);
        var handOver = Map.of("withoutCode", true, "identityChecked", true);
        retry(() -> mall.post(path + "/collection", admin, handOver)).expect(200);

        var token = Objects.requireNonNull(customersByOrder.get(id)).accessToken();
        var bottle = Map.of("lines", List.of(Map.of("productId", wine, "quantity", 1)));
        for (int i = 0; i < BOTTLES_EACH; i++) {
            mall.post(path + "/returns", token, bottle).expect(201);
        }
        var open = get(path + "/withdrawals").at("/returns/0");
        var lines =
                open.at("/parts/0/lines")
                        .valueStream()
                        .map(it -> Map.of("id", it.get("id"), "restock", true))
                        .toList();
        var receipt = "/api/returns/" + open.get("id").asString() + "/receipt";
        retry(() -> mall.post(receipt, admin, Map.of("lines", lines))).expect(200);

        var refunds = get(path + "/refunds");
        check("refunds for the return", 1, refunds.size());
        refunds.forEach(this::settle);
    }

    private void settle(JsonNode refund) {
        var settlement = "/api/payments/refunds/" + refund.get("id").asString() + "/settlement";
        retry(() -> mall.post(settlement, admin, Map.of("settlement", "By transfer"))).expect(200);
        refunded += refund.get("amount").asLong();
    }

    private void checkTotals() throws InterruptedException {
        await("all documents are issued", ISSUING, () -> issued() >= CUSTOMERS + CREDIT_NOTES);
        var orders =
                transfersByOrder.keySet().stream().map(it -> get("/api/orders/" + it)).toList();
        var series = series();
        var documents =
                series.stream()
                        .filter(it -> transfersByOrder.containsKey(it.get("orderId").asString()))
                        .collect(Collectors.partitioningBy(InvoicesDemo::isInvoice));
        var invoices = documents.getOrDefault(true, List.of());
        var creditNotes = documents.getOrDefault(false, List.of());
        var numbers = series.stream().map(InvoicesDemo::numberOf).sorted().toList();
        long transferred = transfersByOrder.values().stream().mapToLong(Transfer::amount).sum();

        check(
                "paid orders with one payment record",
                CUSTOMERS,
                orders.stream()
                        .filter(it ->
                                List.of("PREPARING", "COLLECTED")
                                        .contains(it.get("status").asString()))
                        .filter(it -> it.at("/offlinePayment/entries").size() == 1)
                        .count());
        check("invoices", CUSTOMERS, invoices.size());
        check("credit notes", CREDIT_NOTES, creditNotes.size());
        check("invoice total matches transfers", transferred, total(invoices));
        check("credit note total matches refunds", refunded, total(creditNotes));
        check(
                "the numbers run from 1 to %d without a gap".formatted(numbers.size()),
                numbers.equals(IntStream.rangeClosed(1, numbers.size()).boxed().toList()));
        check("orders missing a document", 0, get("/api/invoices/status").get("failing").asLong());
    }

    /// Returns the newest number of this run's series.
    private long issued() {
        return retry(() -> mall.get("/api/invoices?size=1", admin))
                .expect(200)
                .body()
                .get("content")
                .valueStream()
                .filter(this::isInSeries)
                .mapToLong(InvoicesDemo::numberOf)
                .sum();
    }

    private List<JsonNode> series() {
        return all("/api/invoices?").filter(this::isInSeries).toList();
    }

    private boolean isInSeries(JsonNode document) {
        return document.get("number").asString().contains(prefix);
    }

    private static boolean isInvoice(JsonNode document) {
        return document.get("kind").asString().equals("INVOICE");
    }

    private static int numberOf(JsonNode document) {
        var number = document.get("number").asString();
        return Integer.parseInt(number.substring(number.lastIndexOf('-') + 1));
    }

    private static long total(List<JsonNode> documents) {
        return documents.stream().mapToLong(it -> it.get("total").asLong()).sum();
    }

    /// Reads all pages of a list.
    ///
    /// @param path the list's path, ending with `?` or `&`
    private Stream<JsonNode> all(String path) {
        List<JsonNode> rows = new ArrayList<>();
        for (int page = 0; rows.size() == page * PAGE_SIZE; page++) {
            content(path + "size=" + PAGE_SIZE + "&page=" + page).forEach(rows::add);
        }
        return rows.stream();
    }

    /// @param amount the amount, in minor units
    private record Transfer(String payer, long amount, String reference) {

        String entry(LocalDate day, Currency currency) {
            return """
            <Ntry><Amt Ccy="%s">%s</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
            <BookgDt><Dt>%s</Dt></BookgDt><NtryDtls><TxDtls>
            <RltdPties><Dbtr><Pty><Nm>%s</Nm></Pty></Dbtr></RltdPties>
            <RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
            """
                    .formatted(
                            currency,
                            BigDecimal.valueOf(amount, currency.getDefaultFractionDigits()),
                            day,
                            payer,
                            reference);
        }
    }
}
