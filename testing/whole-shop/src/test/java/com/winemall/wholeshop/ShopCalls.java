package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Administrator;
import com.winemall.local.client.Customer;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;

/// What customers and an administrator do through the API, which has the same operations in each
/// version. No request is retried after an error. An order is named by its path.
final class ShopCalls {

    static final String TRACKING_NUMBER = "640012345678";

    static final Map<String, Object> DELIVERY =
            Map.of(
                    "type",
                    "DELIVERY",
                    "address",
                    Map.of(
                            "recipient", "Jane Roe",
                            "phone", "010-0000-0000",
                            "postalCode", "04524",
                            "line1", "110 Sejong-daero, Jung-gu, Seoul"));

    private static final int CUSTOMERS = 100;
    private static final int PAGE_SIZE = 100;

    private final MallClient client;
    private final Iterator<Customer> customers;
    private String admin;

    /// Creates all customers at once, because only the first instance of user-service can create
    /// them.
    ShopCalls(MallClient client) {
        this.client = client;
        logIn();
        this.customers = new CustomerFactory(Ports.STANDARD, admin).create(CUSTOMERS).iterator();
    }

    ShopCalls(MallClient client, List<Customer> customers) {
        this.client = client;
        logIn();
        this.customers = customers.iterator();
    }

    /// Gets a new token for the administrator, which also counts as a recent login.
    void logIn() {
        admin = client.login(Administrator.EMAIL, Administrator.PASSWORD);
    }

    MallClient client() {
        return client;
    }

    String admin() {
        return admin;
    }

    OfferClient offers() {
        return new OfferClient(client, admin);
    }

    Customer newCustomer() {
        return customers.next();
    }

    JsonNode get(String path) {
        return client.get(path, admin).expect(200).body();
    }

    /// Reads all pages of a list.
    List<JsonNode> list(String path) {
        var pages = path + (path.contains("?") ? "&" : "?") + "size=" + PAGE_SIZE + "&page=";
        List<JsonNode> elements = new ArrayList<>();
        for (int page = 0; elements.size() == page * PAGE_SIZE; page++) {
            get(pages + page).get("content").forEach(elements::add);
        }
        return elements;
    }

    MallResponse post(String path, Object body) {
        return client.post(path, admin, body);
    }

    /// Places an order, and returns when it can be paid.
    ///
    /// @param more further fields of the request
    String order(Customer customer, String wine, int bottles, Map<String, ?> more) {
        Map<String, Object> order = new HashMap<>(more);
        order.put("lines", List.of(Map.of("productId", wine, "quantity", bottles)));
        var placed = client.post("/api/orders", customer.accessToken(), order).expect(202).body();
        return awaitStatus("/api/orders/" + placed.get("id").asString(), "NOTPAYED");
    }

    MallResponse enter(String sale, Customer customer) {
        return client.post("/api/sales/" + sale + "/entries", customer.accessToken(), Map.of());
    }

    MallResponse entryIn(String sale, Customer customer) {
        return client.get("/api/sales/" + sale + "/entries/me", customer.accessToken()).expect(200);
    }

    /// Returns the order of an admitted entry when it can be paid.
    String orderOf(MallResponse entry) {
        return awaitStatus("/api/orders/" + entry.body().get("orderId").asString(), "NOTPAYED");
    }

    /// Waits until a customer who has entered a sale gets an order that can be paid.
    String awaitAdmission(String sale, Customer customer) {
        return orderOf(
                withoutErrors()
                        .until(() -> entryIn(sale, customer), it -> it.body().has("orderId")));
    }

    /// Pays by card, and returns when the order is paid.
    String pay(Customer customer, String order) {
        var card = Map.of("method", "CARD", "token", "tok_ok");
        client.post(order + "/payment", customer.accessToken(), card).expect(200, 202);
        return awaitStatus(order, "PREPARING");
    }

    void ship(String order) {
        post(order + "/packing", Map.of()).expect(200);
        post(order + "/shipment", Map.of("carrier", "CJ", "trackingNumber", TRACKING_NUMBER))
                .expect(200);
    }

    String awaitStatus(String path, String status) {
        withoutErrors()
                .untilAsserted(() ->
                        assertThat(get(path).get("status").asString()).as(path).isEqualTo(status));
        return path;
    }

    /// Waits until the customer has got the money of exactly this many refunds.
    void awaitRefunds(String order, int count) {
        withoutErrors()
                .untilAsserted(() ->
                        assertThat(get(order + "/refunds?all=true").findValuesAsString("state"))
                                .isEqualTo(Collections.nCopies(count, "REFUNDED")));
    }

    void awaitEmail(Customer customer, String text) {
        var mailbox = new MailboxClient(Ports.STANDARD.address(Port.MAILBOX));
        withoutErrors()
                .untilAsserted(() ->
                        assertThat(mailbox.to(customer.email()))
                                .anyMatch(email -> email.text().contains(text)));
    }

    void awaitStock(String wine, int onHand) {
        await("/api/products/" + wine + "/stock", it -> it.get("onHand").asInt() == onHand);
    }

    JsonNode await(String path, Predicate<JsonNode> condition) {
        return withoutErrors().until(() -> get(path), condition);
    }

    List<JsonNode> brokenRules() {
        return client.get("/api/audit", admin).brokenRules();
    }

    /// Unlike [MallExtension#eventually()], this fails at the first request that gets an error.
    private static ConditionFactory withoutErrors() {
        return Awaitility.await()
                .atMost(MallExtension.TIMEOUT)
                .pollInterval(Duration.ofMillis(250));
    }
}
