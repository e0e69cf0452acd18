package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// What the API says about a shop's data: each value of its responses, and a hash of each file.
final class ShopSnapshot {

    private static final String ORDERS = "/api/orders?scope=all";

    private final Map<String, String> values = new TreeMap<>();
    private final Instant takenAt = Instant.now();
    private final ShopCalls shop;
    private final HttpClient http;

    private ShopSnapshot(ShopCalls shop, HttpClient http) {
        this.shop = shop;
        this.http = http;
    }

    /// @param period the query for a report on the days of the orders
    static ShopSnapshot of(ShopCalls shop, String period) {
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var snapshot = new ShopSnapshot(shop, http);
            snapshot.addOffers();
            snapshot.addOrders(period);
            snapshot.addPeople();
            snapshot.add("/api/settings ", shop.get("/api/settings").get("settings"));
            return snapshot;
        }
    }

    /// Lists the values that a later snapshot lacks or has changed. It may have further ones.
    List<String> lossesIn(ShopSnapshot later) {
        return values.entrySet().stream()
                .filter(it -> !it.getValue().equals(later.values.get(it.getKey())))
                .filter(it -> !isExtendedIn(later, it.getKey()))
                .map(it ->
                        "%s was %s, and is %s"
                                .formatted(
                                        it.getKey(), it.getValue(), later.values.get(it.getKey())))
                .toList();
    }

    /// The shop extends running deadlines by the time for which it was stopped.
    private boolean isExtendedIn(ShopSnapshot later, String key) {
        if (!key.matches(".*/(paymentDueAt|endsAt)") || !later.values.containsKey(key)) {
            return false;
        }
        var extension = Duration.between(timeAt(key), later.timeAt(key));
        return timeAt(key).isAfter(takenAt)
                && extension.isPositive()
                && extension.compareTo(Duration.between(takenAt, later.takenAt)) < 0;
    }

    private Instant timeAt(String key) {
        return Instant.parse(values.get(key).replace("\"", ""));
    }

    int size() {
        return values.size();
    }

    private void addOffers() {
        for (var product : addList("/api/products", "/id")) {
            addResponse(pathOf("/api/products", product) + "/stock");
            product.get("photos").forEach(photo -> addFile(photo.asString()));
        }
        for (var sale : addList("/api/sales", "/id")) {
            if (sale.has("ballot")) {
                List.of("/lots", "/admissions", "/outcomes")
                        .forEach(file -> addFile(pathOf("/api/sales", sale) + file));
            }
        }
        addList("/api/coupon-campaigns", "/id");
        addList("/api/discount-codes", "/id");
    }

    private void addOrders(String period) {
        for (var order : addList(ORDERS, "/id")) {
            addResponse(pathOf("/api/orders", order) + "/refunds?all=true");
            // A backorder asks for its stock again from time to time, and a deadline is extended.
            if (order.get("status").asString().matches("BACKORDERED|NOTPAYED")) {
                values.remove(ORDERS + " " + order.get("id").asString() + "/updatedAt");
            }
        }
        for (var invoice : addList("/api/invoices", "/id")) {
            addFile(pathOf("/api/invoices", invoice) + "/pdf");
        }
        addResponse("/api/reports/vat" + period);
    }

    /// Emails are not counted, because the next version sends those that are still waiting.
    private void addPeople() {
        for (var customer : addList("/api/customers/directory", "/account/id")) {
            addResponse(pathOf("/api/users", customer.get("account")));
        }
        addList("/api/keys", "/id");
        for (var email : shop.list("/api/notifications?status=SENT")) {
            for (var field : List.of("recipient", "subject", "sentAt")) {
                add(pathOf("/api/notifications", email) + " /" + field, email.path(field));
            }
        }
    }

    /// @param id the pointer to an element's ID
    private List<JsonNode> addList(String path, String id) {
        var elements = shop.list(path);
        assertThat(elements).as(path).isNotEmpty();
        values.put(path + " count", Integer.toString(elements.size()));
        elements.forEach(it -> add(path + " " + it.at(id).asString(), it));
        return elements;
    }

    private void addResponse(String path) {
        add(path + " ", shop.get(path));
    }

    private void add(String key, JsonNode value) {
        if (value.isObject()) {
            value.propertyStream()
                    .filter(field -> !field.getKey().equals("now"))
                    .forEach(field -> add(key + "/" + field.getKey(), field.getValue()));
        } else if (value.isArray()) {
            values.put(key + " count", Integer.toString(value.size()));
            for (int i = 0; i < value.size(); i++) {
                add(key + "/" + i, value.get(i));
            }
        } else if (!value.isNull() && !value.isMissingNode()) {
            values.put(key, value.toString());
        }
    }

    private void addFile(String path) {
        var request =
                HttpRequest.newBuilder(Ports.STANDARD.address(Port.GATEWAY).resolve(path))
                        .header("Authorization", "Bearer " + shop.admin())
                        .build();
        var response = http.sendAsync(request, BodyHandlers.ofByteArray()).join();
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        try {
            var hash = MessageDigest.getInstance("SHA-256").digest(response.body());
            values.put(path + " SHA-256", HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String pathOf(String list, JsonNode element) {
        return list + "/" + element.get("id").asString();
    }
}
