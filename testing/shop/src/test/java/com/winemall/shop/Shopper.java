package com.winemall.shop;

import com.winemall.local.client.MallClient.MallResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Gatherers;

/// A customer, who does through the API what the frontend does.
public final class Shopper {

    private final Shop shop;
    private final Login login;

    Shopper(Shop shop, Login login) {
        this.shop = shop;
        this.login = login;
    }

    /// Lets all customers act in the same moment, and returns the results in their order.
    public static <T, R> List<R> atOnce(List<T> shoppers, Function<T, R> action) {
        return shoppers.stream().gather(Gatherers.mapConcurrent(shoppers.size(), action)).toList();
    }

    public Login login() {
        return login;
    }

    public String id() {
        return login.get("/api/users/me").expect(200).body().get("id").asString();
    }

    /// Orders bottles, and returns when the shop has decided about the order.
    public Order order(Wine wine, int bottles) {
        return order(wine, bottles, Map.of());
    }

    /// @param more further fields of `POST /api/orders`, which may replace its `lines`
    public Order order(Wine wine, int bottles, Map<String, ?> more) {
        var response = tryToOrder(wine, bottles, more, UUID.randomUUID().toString());
        return orderWithId(response.expect(202).body().get("id").asString());
    }

    /// Returns the shop's response, which may be a rejection.
    public MallResponse tryToOrder(
            Wine wine, int bottles, Map<String, ?> more, String idempotencyKey) {
        Map<String, Object> order = new HashMap<>(Map.of("lines", List.of(wine.line(bottles))));
        order.putAll(more);
        return login.post(
                "/api/orders",
                order,
                Map.of("Prefer", "wait=30", "Idempotency-Key", idempotencyKey));
    }

    /// Orders bottles, and pays them by card.
    public Order buy(Wine wine, int bottles) {
        return order(wine, bottles).pay();
    }

    /// Places a backorder for a wine that has run out.
    public Order backorder(Wine wine) {
        return order(wine, 1, Map.of("whenOutOfStock", "BACKORDER")).awaitStatus("BACKORDERED");
    }

    /// Requests one bottle of a release, an allocation or a ballot.
    public MallResponse enter(Sale sale) {
        return login.post(sale.path() + "/entries", Map.of());
    }

    /// Returns what has become of the customer's entry.
    public MallResponse entryIn(Sale sale) {
        return login.get(sale.path() + "/entries/me");
    }

    /// Returns the order of an entry that was admitted.
    public Order orderOf(MallResponse entry) {
        return orderWithId(entry.expect(200, 201).body().get("orderId").asString());
    }

    /// Requests a coupon of a campaign.
    public MallResponse claim(String campaign) {
        return login.post("/api/coupon-campaigns/" + campaign + "/claims", Map.of());
    }

    /// Waits until the customer has been sent an email of each of these kinds.
    public void awaitEmails(String... kinds) {
        shop.awaitEmails(login.email(), kinds);
    }

    /// Returns the kinds of the emails that the customer has been sent so far.
    public List<String> emails() {
        return shop.emailsTo(login.email());
    }

    private Order orderWithId(String id) {
        return new Order(this, id);
    }
}
