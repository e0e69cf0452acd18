package com.winemall.local.wines;

import com.winemall.local.client.MallClient;
import com.winemall.local.client.OrderRequest;
import com.winemall.local.country.Country;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Gives a new mall two paid orders and a compensated one. Idempotency keys make it safe to retry.
public final class SampleOrders {

    public static final String EMAIL = "sample-customer@example.test";
    public static final String PASSWORD = "a sample of three orders";

    private final MallClient mall;
    private final Country country;
    private final UnaryOperator<String> wineIds;

    /// @param wineIds the lookup of a [SampleWine]'s ID by its key
    public SampleOrders(MallClient mall, Country country, UnaryOperator<String> wineIds) {
        this.mall = mall.withRetries();
        this.country = country;
        this.wineIds = wineIds;
    }

    /// Places the orders, unless the shop is not open yet, verifies ages, or takes no cards.
    ///
    /// @return whether the orders were placed
    public boolean place() {
        if (!sellsToAnyone()) {
            return false;
        }
        var token = signUp();
        var red = wineIds.apply("montes-alpha-cabernet-2020");
        var white = wineIds.apply("william-fevre-chablis-2021");
        var orders =
                Map.of(
                        "red",
                        OrderRequest.of(red, 3).toSampleAddress(country, 0),
                        "white",
                        OrderRequest.of(white, 2).toSampleAddress(country, 0),
                        "compensated",
                        OrderRequest.of(white, 1).withUnknownCoupon());
        orders.forEach((key, order) -> buy(token, key, order));
        return true;
    }

    private boolean sellsToAnyone() {
        var terms = mall.get("/api/shop", null).expect(200).body();
        return terms.get("open").asBoolean()
                && terms.has("ageToConfirm")
                && terms.path("paymentMethods")
                        .valueStream()
                        .anyMatch(method -> method.asString().equals("PROVIDER"));
    }

    /// Returns the customer's access token. On a retry, the account already exists.
    private String signUp() {
        var account =
                Map.of("email", EMAIL, "password", PASSWORD, "name", "Jane Roe", "locale", "en");
        mall.post("/api/users", null, account).expect(201, 409);
        return mall.login(EMAIL, PASSWORD);
    }

    private void buy(String token, String key, OrderRequest request) {
        var headers = Map.of("Idempotency-Key", "sample-order-" + key, "Prefer", "wait=30");
        var order = mall.post("/api/orders", token, request, headers).expect(202).body();
        if (order.get("status").asString().equals("NOTPAYED")) {
            mall.pay("/api/orders/" + order.get("id").asString(), token, "tok_ok").expect(200, 202);
        }
    }
}
