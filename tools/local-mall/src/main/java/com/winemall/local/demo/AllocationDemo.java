package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// 500 customers, an allocation of 300 bottles. Some take all, some a component, some decline,
/// sleep or close their accounts, and order-service is killed while they order. The rest goes to
/// the requests.
public final class AllocationDemo extends LocalDemo {

    private static final int CUSTOMERS = 500;
    private static final int BOTTLES = 300;
    private static final int MANUAL_GRANT = 5;
    private static final int DELETED_ACCOUNTS = 5;
    private static final int CRASH_AFTER_ORDERS = 60;
    private static final String PASSWORD = "gone by tomorrow";

    /// The reminder comes after half of it.
    private static final Duration TIME_TO_DECIDE = Duration.ofMinutes(3);

    private static final Duration TIME_TO_PAY_A_REQUEST = Duration.ofSeconds(30);
    private static final Pattern TOKEN = Pattern.compile("token=(\\S+)");

    private final MailboxClient mailbox;
    private final Runnable crash;

    /// In the order of the merchant's list.
    private final List<Customer> customers = new ArrayList<>();

    private String id = "";

    /// @param crash an action that kills order-service and waits until it is ready again
    public AllocationDemo(
            Ports ports,
            MallClient mall,
            MailboxClient mailbox,
            String adminToken,
            Runnable crash,
            PrintWriter out) {
        super(ports, mall, adminToken, out);
        this.mailbox = mailbox;
        this.crash = crash;
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException {
        step("%d customers, %d bottles.", CUSTOMERS, BOTTLES);
        customers.addAll(newCustomers(CUSTOMERS - DELETED_ACCOUNTS));
        customers.addAll(190, signUp());
        var wine = new OfferClient(mall, admin).wine("Allocation Cuvée", BOTTLES);

        sendOffers(wine);
        respondToOffers();
        respondAfterReminder();
        grantRemainderToRequests();

        var totals = allocation().get("totals");
        check("bottles ordered", 220, totals.get("taken").asLong());
        check("bottles granted to requests", 75, totals.get("granted").asLong());
        check("bottles granted manually", MANUAL_GRANT, totals.get("grantedManually").asLong());
        check("bottles paid", BOTTLES, totals.get("paid").asLong());
        checkStock(wine, 0);
        return finish();
    }

    /// Only users who know their passwords can close their accounts.
    private List<Customer> signUp() throws InterruptedException {
        List<Customer> created = new ArrayList<>();
        for (int i = 0; i < DELETED_ACCOUNTS; i++) {
            var email = "leaving-%d-%d@example.test".formatted(i, System.currentTimeMillis());
            var user =
                    mall.post(
                                    "/api/users",
                                    null,
                                    Map.of("email", email, "password", PASSWORD, "name", "Leaving"))
                            .expect(201)
                            .body();
            created.add(new Customer(user.get("id").asString(), email, "Leaving", ""));
        }
        await(
                "confirmation links are sent",
                () -> created.stream().noneMatch(it -> mailbox.to(it.email()).isEmpty()));
        return created.stream().map(this::confirmed).toList();
    }

    private Customer confirmed(Customer user) {
        var link =
                TOKEN.matcher(mailbox.to(user.email()).getFirst().text())
                        .results()
                        .findFirst()
                        .orElseThrow();
        var unconfirmed = mall.login(user.email(), PASSWORD);
        mall.post("/api/users/confirmations", unconfirmed, Map.of("token", link.group(1)))
                .expect(204);
        return new Customer(
                user.id(), user.email(), user.name(), mall.login(user.email(), PASSWORD));
    }

    private void sendOffers(String wine) throws InterruptedException {
        step(
                "The merchant lists 100 customers with 2 bottles, 95 with 1, and 305 who can only make a request.");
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
                        BOTTLES,
                        "startsAt",
                        now.toString(),
                        "endsAt",
                        now.plus(TIME_TO_DECIDE).toString(),
                        "paymentWindow",
                        TIME_TO_PAY_A_REQUEST.toString());
        id = mall.post("/api/sales", admin, plan).expect(201).body().get("id").asString();
        await("the bottles are reserved", () -> status().equals("OPEN"));
        check("bottles on general sale", 0, stock(wine, "available"));

        check(
                "a list of 500 bottles is rejected",
                409,
                mall.put(sale("/allocations"), admin, list(_ -> 1)).status());
        mall.put(sale("/allocations"), admin, list(i -> i < 100 ? 2 : i < 195 ? 1 : 0)).expect(200);
        var friend = customers.getLast();
        var grant =
                mall.post(
                                sale("/allocations/grants"),
                                admin,
                                Map.of("email", friend.email(), "quantity", MANUAL_GRANT))
                        .expect(201);
        payByCard(friend, grant.body().get("orderId").asString());
        await(
                "the offers are sent",
                () ->
                        received(List.of(friend), "ALLOCATION_OFFERED") == 1
                                && received(customers, "ALLOCATION_OFFERED") == CUSTOMERS);
        check(
                "customers with one offer email",
                CUSTOMERS,
                received(customers, "ALLOCATION_OFFERED"));
    }

    private List<Map<String, Object>> list(IntUnaryOperator quantity) {
        return IntStream.range(0, CUSTOMERS)
                .mapToObj(i ->
                        Map.<String, Object>of(
                                "email",
                                customers.get(i).email(),
                                "quantity",
                                quantity.applyAsInt(i)))
                .toList();
    }

    private void respondToOffers() throws InterruptedException {
        step(
                "20 decline. 100 request a bottle, the last in the list first. %d request one and close their accounts.",
                DELETED_ACCOUNTS);
        slice(140, 160)
                .forEach(it -> mall.delete(sale("/entries/me"), it.accessToken()).expect(204));
        slice(200, 300).reversed().forEach(this::request);
        for (var customer : slice(190, 195)) {
            request(customer);
            mall.delete("/api/users/me", customer.accessToken(), Map.of("password", PASSWORD))
                    .expect(204);
        }

        step(
                "100 order their full allocation and 20 order part of it. Meanwhile, order-service is killed.");
        var ordered = new CountDownLatch(CRASH_AFTER_ORDERS);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            slice(0, 60).forEach(it -> threads.execute(() -> buy(it, 2, ordered::countDown)));
            slice(60, 80).forEach(it -> threads.execute(() -> buy(it, 1, ordered::countDown)));
            slice(100, 140).forEach(it -> threads.execute(() -> buy(it, 1, ordered::countDown)));
            check("killed mid-run", ordered.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            crash.run();
        }
        check(
                "bottles paid after the crash",
                180 + MANUAL_GRANT,
                allocation().at("/totals/paid").asLong());
    }

    private void respondAfterReminder() throws InterruptedException {
        step("50 have not responded. After a reminder, 20 of them do.");
        var unresponsive =
                Stream.concat(slice(80, 100).stream(), slice(160, 190).stream()).toList();
        await(
                "the reminders are sent",
                TIME_TO_DECIDE,
                () -> received(unresponsive, "ALLOCATION_REMINDER") == unresponsive.size());
        check(
                "no response, with one reminder",
                unresponsive.size(),
                received(unresponsive, "ALLOCATION_REMINDER"));
        check("declined, with a reminder", 0, received(slice(140, 160), "ALLOCATION_REMINDER"));
        concurrently(slice(80, 100), it -> buy(it, 2, () -> {}));
    }

    private void grantRemainderToRequests() throws InterruptedException {
        step("The deadline passes. 75 bottles go to requests; 10 of those customers do not pay.");
        mall.post(sale("/close"), admin, Map.of()).expect(200);
        check("granted in list order", granted().equals(ids(slice(200, 275))));
        concurrently(slice(210, 275), this::payGrantedRequest);

        await(
                "their bottles go to the next requests",
                TIME_TO_PAY_A_REQUEST,
                () -> granted().equals(ids(slice(210, 285))));
        check("then to the next in the list", granted().equals(ids(slice(210, 285))));
        concurrently(slice(275, 285), this::payGrantedRequest);
        await("the allocation closes", () -> status().equals("CLOSED"));
        check("allocation status", "CLOSED", status());
        await(
                "the last emails are sent",
                "notified that no bottles were left",
                15,
                () -> received(slice(285, 300), "ALLOCATION_REQUEST_NOT_GRANTED"));
    }

    private void request(Customer customer) {
        mall.put(sale("/allocation-requests/me"), customer.accessToken(), Map.of("quantity", 1))
                .expect(200);
    }

    private void buy(Customer customer, int bottles, Runnable ordered) {
        var entry =
                retry(() ->
                        mall.post(
                                sale("/entries"),
                                customer.accessToken(),
                                Map.of("quantity", bottles),
                                Map.of("Idempotency-Key", id)));
        ordered.run();
        payByCard(customer, entry.expect(201).body().get("orderId").asString());
    }

    private void payGrantedRequest(Customer customer) {
        payByCard(
                customer,
                get(sale("/allocation-requests/me"), customer.accessToken())
                        .get("orderId")
                        .asString());
    }

    private static void concurrently(List<Customer> selected, Consumer<Customer> action) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            selected.forEach(customer -> threads.execute(() -> action.accept(customer)));
        }
    }

    /// Counts the customers who were sent exactly one email of this kind.
    private long received(List<Customer> selected, String kind) {
        return selected.stream()
                .filter(it -> Collections.frequency(sent(it.email()), kind) == 1)
                .count();
    }

    private List<String> granted() {
        return get(sale("/allocations"))
                .valueStream()
                .filter(row -> row.get("granted").asInt() > 0)
                .map(row -> row.get("customerId").asString())
                .toList();
    }

    private List<Customer> slice(int from, int to) {
        return customers.subList(from, to);
    }

    private static List<String> ids(List<Customer> selected) {
        return selected.stream().map(Customer::id).toList();
    }

    private String status() {
        return allocation().get("status").asString();
    }

    private JsonNode allocation() {
        return get("/api/allocations/" + id);
    }

    private String sale(String path) {
        return "/api/sales/" + id + path;
    }
}
