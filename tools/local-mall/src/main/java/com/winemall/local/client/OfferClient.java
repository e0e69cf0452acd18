package com.winemall.local.client;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// Adds wines, sales and coupon campaigns for demos and benchmarks.
public final class OfferClient {

    /// The producer of each wine added here.
    public static final String PRODUCER = "Domaine du Marché";

    /// Price of each wine added here, in minor units.
    public static final long PRICE = 39_000;

    /// Discount of each coupon, in minor units.
    public static final int DISCOUNT = 1000;

    private static final Duration SALE_LENGTH = Duration.ofHours(1);
    private static final Duration CAMPAIGN_LENGTH = Duration.ofHours(2);

    private final MallClient mall;
    private final String admin;

    public OfferClient(MallClient mall, String adminToken) {
        this.mall = mall;
        this.admin = adminToken;
    }

    /// Adds a wine.
    ///
    /// @param name a lot number is appended, so that each run has wines of its own
    /// @param units the initial stock
    /// @return its id
    public String wine(String name, int units) {
        return wine(name, units, Map.of());
    }

    /// Adds a wine.
    ///
    /// @param more further fields of the request
    /// @return its id
    public String wine(String name, int units, Map<String, Object> more) {
        Map<String, Object> wine = new HashMap<>(more);
        wine.put("name", numbered(name));
        wine.put("producer", PRODUCER);
        wine.put("type", "RED");
        wine.put("country", "France");
        wine.put("region", "Bordeaux");
        wine.put("grapes", List.of("Merlot"));
        wine.put("abv", 13.5);
        wine.put("price", PRICE);
        wine.put("initialStock", units);
        return create("/api/products", wine);
    }

    /// Opens a sale without a waitlist.
    ///
    /// @param units the units allotted to the sale
    /// @return its id
    public String release(String name, String wine, int units) {
        return release(name, wine, units, Map.of());
    }

    /// Opens a sale.
    ///
    /// @param more further fields of the request
    /// @return its id
    public String release(String name, String wine, int units, Map<String, Object> more) {
        var id = plannedRelease(name, wine, units, Instant.now(), more);
        mall.post("/api/sales/" + id + "/open", admin, Map.of()).expect(200);
        return id;
    }

    /// Plans a sale that opens by itself.
    ///
    /// @param more further fields of the request
    /// @return its id
    public String plannedRelease(
            String name, String wine, int units, Instant start, Map<String, Object> more) {
        Map<String, Object> sale = new HashMap<>(more);
        sale.put("productId", wine);
        sale.put("quantity", units);
        return plan(name, start, sale);
    }

    /// Plans a release with this many units of each wine, and returns its id.
    public String plannedOffer(
            String name,
            List<String> wines,
            int units,
            int perCustomer,
            boolean hasWaitlist,
            Instant start) {
        var items = wines.stream().map(it -> Map.of("productId", it, "quantity", units)).toList();
        return plan(
                name,
                start,
                Map.of("items", items, "perCustomer", perCustomer, "hasWaitlist", hasWaitlist));
    }

    /// Whether a release has given all its bottles to exactly so many customers.
    public boolean isSoldOutTo(String sale, int customers) {
        var path = "/api/sales/" + sale;
        var status = mall.get(path, null).expect(200).body().get("status");
        var admitted = mall.get(path + "/statistics", null).expect(200).body().get("admitted");
        return status.asString().equals("SOLD_OUT") && admitted.asInt() == customers;
    }

    private String plan(String name, Instant start, Map<String, Object> terms) {
        Map<String, Object> sale = new HashMap<>(terms);
        sale.put("name", numbered(name));
        sale.put("startsAt", start.toString());
        sale.put("endsAt", start.plus(SALE_LENGTH).toString());
        return create("/api/sales", sale);
    }

    /// Starts a campaign.
    ///
    /// @param quantity the number of coupons
    /// @return its id
    public String campaign(String name, int quantity) {
        return campaign(name, quantity, Map.of());
    }

    /// Adds a campaign.
    ///
    /// @param more further fields of the request
    /// @return its id
    public String campaign(String name, int quantity, Map<String, Object> more) {
        Map<String, Object> campaign = new HashMap<>(more);
        campaign.put("name", name);
        campaign.put("discount", Map.of("type", "AMOUNT", "value", DISCOUNT));
        campaign.put("quantity", quantity);
        campaign.put("validUntil", Instant.now().plus(CAMPAIGN_LENGTH).toString());
        return create("/api/coupon-campaigns", campaign);
    }

    /// Claims a coupon for a customer.
    ///
    /// @return its code
    public String claim(String campaign, Customer customer) {
        return mall.post(
                        "/api/coupon-campaigns/" + campaign + "/claims",
                        customer.accessToken(),
                        Map.of())
                .expect(201)
                .body()
                .get("couponCode")
                .asString();
    }

    private static String numbered(String name) {
        return name + " Lot " + ThreadLocalRandom.current().nextInt(100_000, 1_000_000);
    }

    private String create(String path, Map<String, Object> body) {
        return mall.post(path, admin, body).expect(201).body().get("id").asString();
    }
}
