package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// An advertised wine sells out. One request goes to the supplier, which fails twice, delivers
/// half, and then the other half twice. The backorders are filled in order. Customers who missed
/// out and the ad manager get an email that the wine is back.
public final class ReplenishmentDemo extends LocalDemo {

    private static final int CUSTOMERS = 120;
    private static final int UNITS = 50;
    private static final int BACKORDERS = 30;
    private static final int REORDER_POINT = 5;
    private static final int REORDERED = 40;

    private static final int LOSERS = CUSTOMERS - UNITS;
    private static final int HALF = REORDERED / 2;
    private static final int LEFT = REORDERED - BACKORDERS;
    private static final int FAILURES = 2;

    private static final String NOT_YET = "PT1H";
    private static final String IMMEDIATELY = "PT0S";

    private final MallClient supplier;

    public ReplenishmentDemo(Ports ports, MallClient mall, String adminToken, PrintWriter out) {
        super(ports, mall, adminToken, out);
        this.supplier = new MallClient(ports.address(Port.SUPPLIER));
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException {
        var behaviour = supplier.get("/behaviour", null).expect(200).body();
        var production = supplier.get("/production", null).expect(200).body();
        try {
            return runWith(newCustomers(CUSTOMERS + BACKORDERS));
        } finally {
            configureSupplier("/behaviour", behaviour);
            configureSupplier("/production", production);
        }
    }

    private boolean runWith(List<Customer> customers) throws InterruptedException {
        configureSupplier(
                "/behaviour", Map.of("delay", "PT0.2S", "failureRate", 0, "failNext", FAILURES));
        configureSupplier("/production", Map.of("time", NOT_YET, "parts", 2, "twice", false));
        var cohort = new Cohort(mall, customers.subList(0, CUSTOMERS), out);
        var backorders =
                new Cohort(mall, customers.subList(CUSTOMERS, CUSTOMERS + BACKORDERS), out);
        var adManager = "ads." + customers.getFirst().id() + "@winemall.local";
        var wine =
                new OfferClient(mall, admin)
                        .wine(
                                "Shelf Cuvée",
                                UNITS,
                                Map.of(
                                        "reorderPoint",
                                        REORDER_POINT,
                                        "reorderQuantity",
                                        REORDERED,
                                        "advertised",
                                        true,
                                        "adManagerEmail",
                                        adManager,
                                        "stockManagerEmail",
                                        "stock@winemall.local"));
        check("advertised initially", "true", advertised(wine));

        sellOut(cohort, wine, adManager);
        awaitSupplierOrder(wine);
        placeBackorders(backorders, wine);
        deliverHalf(backorders, wine);
        deliverRemainderTwice(backorders, wine);
        checkEmails(cohort, backorders, adManager, wine);
        checkTotals(wine);
        return finish();
    }

    private void sellOut(Cohort cohort, String wine, String adManager) throws InterruptedException {
        step("%d customers order one of %d bottles of an advertised wine.", CUSTOMERS, UNITS);
        cohort.orderConcurrently(wine);
        await("all orders are decided", cohort::isSettled);
        check("payments requested (NOTPAYED)", UNITS, cohort.count("NOTPAYED"));
        check("orders rejected (STOCK_OUT)", LOSERS, cohort.count("STOCK_OUT"));
        check("payments accepted", UNITS, cohort.withOrderStatus("NOTPAYED").payConcurrently());
        await(
                "the ad manager is asked to stop",
                () -> sent(adManager).equals(List.of("AD_SUSPENSION")));
        check("emails to the ad manager so far", 1, sent(adManager).size());
        check("advertised while out of stock", "false", advertised(wine));
    }

    private void awaitSupplierOrder(String wine) throws InterruptedException {
        step("The supplier fails %d times, and then accepts the order.", FAILURES);
        await("the supplier order is placed", () -> status(wine).equals("ORDERED"));
        check("requests to the supplier", 1, replenishments(wine).size());
        check(
                "attempts to reach the supplier",
                FAILURES + 1,
                replenishments(wine).getFirst().get("attempts").asLong());
        check("orders received by the supplier", 1, produced(wine).size());
    }

    private void placeBackorders(Cohort backorders, String wine) {
        step("%d customers place a backorder for a bottle, one after the other.", BACKORDERS);
        backorders.placeBackorders(wine);
        check("backorders (BACKORDERED)", BACKORDERS, backorders.count("BACKORDERED"));
        check("backorders in the stock view", BACKORDERS, stock(wine, "waiting"));
    }

    private void deliverHalf(Cohort backorders, String wine) throws InterruptedException {
        step("The supplier delivers half: %d bottles.", HALF);
        // The second half would follow after as long: enough time to delay it.
        configureSupplier("/production", Map.of("time", "PT5S"));
        await("they are in stock", () -> stock(wine, "onHand") == HALF);
        configureSupplier("/production", Map.of("time", NOT_YET, "twice", true));
        await("the first backorders are filled", () -> served(backorders) == HALF);
        check("the first backorders are filled", HALF, served(backorders.first(HALF)));
        check("the others still wait", BACKORDERS - HALF, stock(wine, "waiting"));
        check("request status after partial delivery", "ORDERED", status(wine));
    }

    private void deliverRemainderTwice(Cohort backorders, String wine) throws InterruptedException {
        step("The supplier delivers the rest, and reports the same delivery twice.");
        configureSupplier("/production", Map.of("time", IMMEDIATELY));
        await("the request is fulfilled", () -> status(wine).equals("FULFILLED"));
        var all = "all backorders are filled";
        await(all, all, BACKORDERS, () -> served(backorders));
        check("their payments accepted", BACKORDERS, backorders.payConcurrently());
        await("their payments are settled", backorders::isSettled);
        check("backorders paid (PREPARING)", BACKORDERS, backorders.count("PREPARING"));
        check("bottles for general sale", LEFT, stock(wine, "available"));
    }

    private void checkEmails(Cohort cohort, Cohort backorders, String adManager, String wine)
            throws InterruptedException {
        step("All of them get an email.");
        var losers = cohort.withOrderStatus("STOCK_OUT");
        await(
                "restock emails are sent",
                "customers who missed out, with the right emails",
                LOSERS,
                () -> received(losers, "OUT_OF_STOCK", "RESTOCK"));
        await(
                "backorder emails are sent",
                "backorder customers with the right emails",
                BACKORDERS,
                () -> payersReceived(backorders, "ORDER_PAID", "WAIT_STARTED"));
        await(
                "the ad manager gets a back-in-stock email",
                () -> sent(adManager).contains("AD_RESUMPTION"));
        check(
                "emails to the ad manager",
                "[AD_RESUMPTION, AD_SUSPENSION]",
                sent(adManager).toString());
        check("advertised again", "true", advertised(wine));
    }

    private void checkTotals(String wine) {
        var received =
                content("/api/products/" + wine + "/movements?size=100")
                        .filter(movement -> movement.get("kind").asString().equals("RECEIVED"))
                        .toList();
        check("total requests to the supplier", 1, replenishments(wine).size());
        check("deliveries in the ledger", 2, received.size());
        check(
                "delivered bottles in the ledger",
                REORDERED,
                received.stream().mapToLong(it -> it.get("quantity").asLong()).sum());
        check("bottles left", LEFT, stock(wine, "onHand"));
        check("stock drift", 0, stock(wine, "drift"));
    }

    private static long served(Cohort backorders) {
        backorders.hasNone("BACKORDERED");
        return backorders.size() - backorders.count("BACKORDERED");
    }

    private String advertised(String wine) {
        return get("/api/products/" + wine, null).get("advertised").asString();
    }

    /// The requests to the supplier for a wine, the newest first.
    private List<JsonNode> replenishments(String wine) {
        return content("/api/replenishments?size=100&productId=" + wine).toList();
    }

    /// Of the newest request for a wine.
    private String status(String wine) {
        return replenishments(wine).stream()
                .findFirst()
                .map(request -> request.get("status").asString())
                .orElse("none");
    }

    /// What the supplier has taken orders for.
    private List<JsonNode> produced(String wine) {
        return supplier.get("/production-orders", null).expect(200).list().stream()
                .filter(order -> order.get("productId").asString().equals(wine))
                .toList();
    }

    private void configureSupplier(String path, Object settings) {
        supplier.put(path, null, settings).expect(200);
    }
}
