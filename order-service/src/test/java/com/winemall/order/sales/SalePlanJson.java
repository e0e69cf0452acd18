package com.winemall.order.sales;

import com.winemall.contracts.ProductId;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The body of a request for a sale. By default it has ten units and is open for an hour from now
/// on.
final class SalePlanJson {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final ObjectNode body = JSON.createObjectNode();

    private SalePlanJson() {
        body.put("name", "Noon");
        body.put("quantity", 10);
        body.put("price", 9_000);
        startsAt(TestClock.now().plusSeconds(300));
        endsAt(TestClock.now().plusSeconds(3_900));
    }

    static SalePlanJson plan() {
        return new SalePlanJson();
    }

    SalePlanJson product(ProductId product) {
        body.put("productId", product.toString());
        return this;
    }

    /// Uses this product unless another one is set.
    SalePlanJson or(ProductId product) {
        return body.has("productId") || body.has("items") ? this : product(product);
    }

    /// Adds ten units of a wine, in place of the single product.
    SalePlanJson item(ProductId product, long price) {
        body.remove("quantity");
        body.remove("price");
        body.withArrayProperty("items")
                .addObject()
                .put("productId", product.toString())
                .put("quantity", 10)
                .put("price", price);
        return this;
    }

    SalePlanJson quantity(int quantity) {
        body.put("quantity", quantity);
        return this;
    }

    SalePlanJson price(@Nullable Long price) {
        body.put("price", price);
        return this;
    }

    SalePlanJson startsAt(Instant startsAt) {
        body.put("startsAt", startsAt.toString());
        return this;
    }

    SalePlanJson endsAt(Instant endsAt) {
        body.put("endsAt", endsAt.toString());
        return this;
    }

    /// From now on.
    SalePlanJson openFor(Duration time) {
        var now = TestClock.now();
        return startsAt(now).endsAt(now.plus(time));
    }

    SalePlanJson perCustomer(int units) {
        body.put("perCustomer", units);
        return this;
    }

    /// At first for VIP customers only, who can have so many units.
    SalePlanJson vipFirst(int units, Instant forAll) {
        var tiers = body.putArray("tiers");
        tiers.addObject()
                .put("grade", "VIP")
                .put("opensAt", body.path("startsAt").asString())
                .put("quantity", units);
        tiers.addObject().put("opensAt", forAll.toString());
        return this;
    }

    SalePlanJson safeguard(String name, Object value) {
        body.withObjectProperty("safeguards").putPOJO(name, value);
        return this;
    }

    SalePlanJson withWaitlist() {
        body.put("hasWaitlist", true);
        return this;
    }

    SalePlanJson arrivalsPerSecond(int rate) {
        body.put("arrivalsPerSecond", rate);
        return this;
    }

    /// Its entries end in ten minutes, and a person can win one wine.
    SalePlanJson ballot(boolean usesBeacon) {
        body.put("kind", "BALLOT");
        body.putObject("ballot")
                .put("entriesUntil", TestClock.now().plusSeconds(600).toString())
                .put("drawAt", TestClock.now().plusSeconds(900).toString())
                .put("winsMax", 1)
                .put("usesBeacon", usesBeacon);
        return this;
    }

    /// Gives a ballot four hours between its entries and its list, so that staff can exclude some.
    SalePlanJson withReview() {
        var listClosesAt = TestClock.now().plusSeconds(600).plus(Duration.ofHours(4));
        body.withObjectProperty("ballot")
                .put("listClosesAt", listClosesAt.toString())
                .put("drawAt", listClosesAt.plusSeconds(300).toString());
        return endsAt(listClosesAt.plusSeconds(3_600));
    }

    /// At the list price.
    SalePlanJson allocation() {
        body.put("kind", "ALLOCATION");
        return price(null);
    }

    String json() {
        return or(new ProductId(UUID.randomUUID())).body.toString();
    }
}
