package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A till sells a wine through an API key while 200 customers order it, and a service is killed.
/// The demo keeps the shelf by itself: it takes a bottle for each sale at the till, and for each
/// order that the shop lets staff hand over.
public final class PosDemo extends LocalDemo {

    private static final int CUSTOMERS = 200;
    private static final int BOTTLES = 100;
    private static final int SOLD_UNDER_LOAD = 20;
    private static final int SOLD_FROM_ORDERS = 5;
    private static final int CRASH_AFTER_CHOICES = 20;
    private static final Duration BETWEEN_SALES = Duration.ofMillis(400);

    private final Runnable crash;
    private final String sku = "TILL-" + System.currentTimeMillis();

    /// The bottles that are really in the store. It falls below zero if one is handed over twice.
    private final AtomicInteger shelf = new AtomicInteger(BOTTLES);

    private final AtomicInteger receipts = new AtomicInteger();
    private final AtomicInteger recordedOnce = new AtomicInteger();
    private final AtomicLong cash = new AtomicLong();
    private final Map<Customer, String> orderPaths = new ConcurrentHashMap<>();
    private String wine = "";
    private String tillKey = "";

    /// @param crash an action that kills a service and waits for its restart
    public PosDemo(
            Ports ports, MallClient mall, String adminToken, Runnable crash, PrintWriter out) {
        super(ports, mall.withRetries(), adminToken, out);
        this.crash = crash;
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException {
        step(
                "The merchant adds %d bottles, gives the POS an API key, and allows payment at pick-up.",
                BOTTLES);
        wine = new OfferClient(mall, admin).wine("POS Cuvée", BOTTLES, Map.of("sku", sku));
        var key =
                mall.post("/api/keys", admin, Map.of("name", sku, "roles", List.of("CELLAR")))
                        .expect(201)
                        .body();
        tillKey = key.get("key").asString();
        var originalMethods = get("/api/settings").at("/settings/paymentMethods");
        try {
            saveSettings("payment-methods", withPickup(originalMethods));
            orderAndSellConcurrently();
            sellReservedStock();
            customersCollect();
            checkTotals();
        } finally {
            saveSettings("payment-methods", originalMethods);
            mall.delete("/api/keys/" + key.get("id").asString(), admin).expect(204);
        }
        return finish();
    }

    private static JsonNode withPickup(JsonNode methods) {
        var changed = (ObjectNode) methods.deepCopy();
        var offered = changed.putArray("offered");
        for (var method : List.of("PROVIDER", "AT_PICKUP")) {
            offered.addObject().put("method", method).putArray("groupIds");
        }
        return changed;
    }

    private void orderAndSellConcurrently() throws InterruptedException {
        step(
                "%d customers order a bottle. A third pay by card, and the others"
                        + " want to pay in the store.%nMeanwhile the POS sells %d, and a "
                        + "service is killed.",
                CUSTOMERS, SOLD_UNDER_LOAD);
        var store = get("/api/stores").get(0).get("id").asString();
        var choices = new CountDownLatch(CRASH_AFTER_CHOICES);
        List<Runnable> people = new ArrayList<>();
        for (var customer : newCustomers(CUSTOMERS)) {
            people.add(
                    people.size() % 3 == 0
                            ? () -> payByCard(customer, order(customer, store))
                            : () -> choosePickup(customer, order(customer, store), choices));
        }
        people.add(() -> sellOneByOne(SOLD_UNDER_LOAD));
        var load = start(people);
        check("killed mid-run", choices.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        crash.run();
        load.join();
        awaitUnpaidOrders();
    }

    /// @return the order's id
    private String order(Customer customer, String store) {
        var body =
                Map.of(
                        "lines",
                        List.of(Map.of("productId", wine, "quantity", 1)),
                        "fulfilment",
                        Map.of("type", "PICKUP", "storeId", store));
        var id =
                retry(() ->
                                mall.post(
                                        "/api/orders",
                                        customer.accessToken(),
                                        body,
                                        Map.of("Idempotency-Key", sku, "Prefer", "wait=10")))
                        .expect(202)
                        .body()
                        .get("id")
                        .asString();
        orderPaths.put(customer, "/api/orders/" + id);
        return id;
    }

    private void choosePickup(Customer customer, String order, CountDownLatch choices) {
        var path = "/api/orders/" + order;
        var token = customer.accessToken();
        var placed = retry(() -> mall.get(path, token), it -> !statusOf(it).equals("PENDING"));
        if (statusOf(placed).equals("NOTPAYED")) {
            // The choice is rejected if the till has just sold this bottle.
            retry(() -> mall.put(path + "/payment-method", token, Map.of("method", "AT_PICKUP")))
                    .expect(200, 409, 410);
            choices.countDown();
        }
    }

    private void sellReservedStock() throws InterruptedException {
        step(
                "The POS sells all available bottles, plus %d reserved by unpaid orders.",
                SOLD_FROM_ORDERS);
        int cancelledBefore = customersWithOrder("reason", "SOLD_AT_POS").size();
        sell((int) stock(wine, "available") + SOLD_FROM_ORDERS);
        awaitUnpaidOrders();
        check(
                "unpaid orders cancelled with a reason",
                SOLD_FROM_ORDERS,
                customersWithOrder("reason", "SOLD_AT_POS").size() - cancelledBefore);
    }

    /// Some customers come after the till's last sale, so that it never needs a paid bottle.
    private void customersCollect() throws InterruptedException {
        step("The customers come to the store, while the POS sells %d more.", SOLD_FROM_ORDERS);
        var unpaid = customersWithOrder("status", "NOTPAYED");
        var paid = customersWithOrder("status", "PREPARING");
        start(
                        List.of(
                                () -> sellOneByOne(SOLD_FROM_ORDERS),
                                () -> paid.forEach(this::collect),
                                () ->
                                        unpaid.stream()
                                                .skip(SOLD_FROM_ORDERS)
                                                .forEach(this::payAndCollect)))
                .join();
        unpaid.stream().limit(SOLD_FROM_ORDERS).forEach(this::payAndCollect);
        awaitUnpaidOrders();
    }

    private void collect(Customer customer) {
        mall.post(orderPaths.get(customer) + "/readiness", admin, Map.of()).expect(200);
        handOver(
                        customer,
                        Map.of(
                                "code",
                                orderOf(customer).get("pickupCode").asString(),
                                "identityChecked",
                                true))
                .expect(200);
    }

    private void payAndCollect(Customer customer) {
        var order = orderOf(customer);
        if (!order.get("status").asString().equals("NOTPAYED")) {
            return;
        }
        long total = order.get("total").asLong();
        var payment = Map.of("id", UUID.randomUUID(), "means", "CASH", "amount", total);
        var response =
                handOver(
                                customer,
                                Map.of(
                                        "code",
                                        order.get("pickupCode").asString(),
                                        "identityChecked",
                                        true,
                                        "payment",
                                        payment))
                        .expect(200, 409);
        if (response.status() == 200) {
            cash.addAndGet(total);
        } else {
            out.println(
                    "  the POS was faster than a customer: "
                            + response.body().get("code").asString());
        }
    }

    private MallResponse handOver(Customer customer, Map<String, Object> collection) {
        var response =
                retry(() -> mall.post(orderPaths.get(customer) + "/collection", admin, collection));
        if (response.status() == 200) {
            shelf.decrementAndGet();
        }
        return response;
    }

    private void sellOneByOne(int bottles) {
        for (int sold = 0; sold < bottles; sold++) {
            sell(1);
            LockSupport.parkNanos(BETWEEN_SALES.toNanos());
        }
    }

    /// The bottles leave before the shop is notified, and the till sends each receipt twice.
    private void sell(int bottles) {
        shelf.addAndGet(-bottles);
        var receipt =
                Map.<String, Object>of(
                        "kind",
                        "DIFFERENCES",
                        "reference",
                        "receipt-" + receipts.incrementAndGet(),
                        "lines",
                        List.of(Map.of("sku", sku, "quantity", -bottles)));
        report(receipt);
        if (report(receipt).equals("ALREADY_RECORDED")) {
            recordedOnce.incrementAndGet();
        }
    }

    private String report(Map<String, Object> receipt) {
        return retry(() -> mall.post("/api/products/stock-updates", tillKey, receipt))
                .expect(200)
                .body()
                .at("/lines/0/outcome")
                .asString();
    }

    private void checkTotals() {
        var collected =
                customersWithOrder("status", "COLLECTED").stream().map(this::orderOf).toList();
        step(
                "%d orders were picked up, %d of them paid in the store.",
                collected.size(), cash.get() / OfferClient.PRICE);
        check("bottles that left the store", BOTTLES, BOTTLES - shelf.get());
        check("bottles handed over twice", 0, Math.max(0, -shelf.get()));
        check("POS receipts, each recorded once", receipts.get(), recordedOnce.get());
        check("some customers paid in the store", cash.get() > 0);
        check(
                "cash for picked-up orders",
                cash.get(),
                collected.stream()
                        .mapToLong(it -> it.at("/offlinePayment/received").asLong(0))
                        .sum());
        check("paid orders without a bottle", 0, customersWithOrder("status", "PREPARING").size());
        check("bottles missing", 0, stock(wine, "missing"));
        checkStock(wine, 0);
    }

    private void awaitUnpaidOrders() throws InterruptedException {
        await(
                "each unpaid order has its bottle, or has ended",
                () -> customersWithOrder("status", "NOTPAYED").size() == stock(wine, "held"));
    }

    private List<Customer> customersWithOrder(String field, String value) {
        return orderPaths.keySet().stream()
                .filter(it -> orderOf(it).path(field).asString("").equals(value))
                .toList();
    }

    private JsonNode orderOf(Customer customer) {
        var path = Objects.requireNonNull(orderPaths.get(customer));
        return retry(() -> mall.get(path, customer.accessToken())).expect(200).body();
    }
}
