package com.winemall.order.fulfilment.pickup;

import static com.winemall.order.Shop.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// How paid orders reach their customers: collected in a store, or sent.
@OrderServiceTest
class PickupIT {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String ADDRESS =
            """
            {"recipient":"김하늘","phone":"010-1234-5678","postalCode":"04524",
             "line1":"서울시 중구 세종대로 110","country":"KR"}\
            """;

    private static final String OFFICE =
            """
            {"address":{"recipient":"Kim","phone":"010-2345-6789","postalCode":"30128","line1":"정부2청사로 13"},
             "note":"Ring twice"}\
            """;
    private static final String TO_HOME =
            "{\"type\":\"DELIVERY\",\"note\":\"Call first\",\"address\":%s}".formatted(ADDRESS);

    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;
    private final Saga saga;
    private final Client customer;
    private final Client staff;

    PickupIT(JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.shop = new Shop(port);
        this.saga = shop.saga;
        this.customer = shop.customer;
        this.staff = shop.newStaff("CELLAR");
    }

    @Test
    void an_order_is_collected_with_the_code_its_customer_sees() {
        var store = customer.get("/api/stores").expect(200).body().get(1);
        var order = paid("{\"type\":\"PICKUP\",\"storeId\":%s}".formatted(store.get("id")));

        var ready = staff.post(order, "readiness").expect(200);

        assertThat(ready.text("status")).isEqualTo("READY");
        assertThat(ready.has("pickupCode")).as("staff have to ask the customer for it").isFalse();
        var seen = shop.get(order);
        var code = seen.text("pickupCode");
        assertThat(seen.at("/pickup/storeId")).isEqualTo(store.get("id"));
        var event = saga.await(order, OrderReady.class);
        assertThat(event.code()).isEqualTo(code).matches("\\d{6}");
        assertThat(event.storeName().en()).isEqualTo(store.at("/name/en").asString());
        assertThat(readyOrdersWithCode(code)).contains(order.toString());

        assertThat(collect(order, code, false).expect(400).invalidField())
                .isEqualTo("identityChecked");
        var collected =
                collect(order, code.substring(0, 3) + " " + code.substring(3), true).expect(200);

        assertThat(collected.text("status")).isEqualTo("COLLECTED");
        assertThat(collected.text("/pickup/handedOverBy")).isNotEmpty();
        assertThat(shop.get(order).has("pickupCode")).isFalse();
        assertThat(readyOrdersWithCode(code)).doesNotContain(order.toString());
        saga.await(order, OrderCollected.class);

        customer.post(order, "cancellation").assertProblem(409, "NOT_CANCELLABLE");
        collect(order, code, true).assertProblem(409, "WRONG_STATUS");
    }

    @Test
    void wrong_pick_up_codes_are_limited() {
        var order = shop.paid();
        staff.post(order, "readiness").expect(200);
        var code = shop.get(order).text("pickupCode");
        var wrong = code.equals("000000") ? "000001" : "000000";

        for (int i = 0; i < 5; i++) {
            collect(order, wrong, true).assertProblem(422, "WRONG_CODE");
        }

        collect(order, code, true).assertProblem(429, "TOO_MANY_REQUESTS");
        assertThat(shop.get(order).text("status")).isEqualTo("READY");
    }

    @Test
    void staff_cannot_try_all_codes() {
        for (int i = 0; i < FindReadyOrdersHandler.CODES_MAX; i++) {
            readyOrdersWithCode("%06d".formatted(i));
        }

        staff.get("/api/pickups?code=1").assertProblem(429, "TOO_MANY_REQUESTS");
    }

    @Test
    void the_address_stays_with_the_order() {
        var order = paid("{\"type\":\"DELIVERY\",\"address\":%s}".formatted(ADDRESS));

        assertThat(shop.get(order).at("/fulfilment/address")).isEqualTo(JSON.readTree(ADDRESS));
        staff.post(order, "readiness").assertProblem(409, "FULFILMENT_NOT_POSSIBLE");
        ship(order, "KP 1").expect(200);
    }

    @Test
    void the_customer_and_staff_change_the_address_until_the_order_is_packed() {
        var order = paid(TO_HOME);
        var path = "/api/orders/" + order + "/address";
        var support = shop.newStaff("SUPPORT");
        var home = "{\"address\":%s}".formatted(ADDRESS);
        assertThat(shop.get(order).text("/fulfilment/note")).isEqualTo("Call first");
        shop.newCustomer().put(path, OFFICE).expect(404);
        var rejection = customer.put(path, OFFICE.replace("30128", " ")).expect(400);
        assertThat(rejection.invalidField()).isEqualTo("address.postalCode");

        customer.put(path, OFFICE).expect(200);
        var packed = staff.post(order, "packing").expect(200);

        assertThat(packed.text("/fulfilment/address/country")).isEqualTo("KR");
        assertThat(packed.text("/fulfilment/note")).isEqualTo("Ring twice");
        assertThat(packed.body().propertyNames()).contains("packedAt", "addressChangedAt");
        support.put(path, home).assertProblem(409, "ORDER_PACKED");

        staff.delete("/api/orders/" + order + "/packing").expect(200);
        support.put(path, home).expect(200);

        assertThat(shop.get(order).at("/fulfilment/address")).isEqualTo(JSON.readTree(ADDRESS));
        assertThat(shop.get(order).has("/fulfilment/note")).isFalse();
        assertThat(saga.await(2, order, AddressChanged.class))
                .extracting("byStaff")
                .containsExactlyInAnyOrder(false, true);
    }

    @Test
    void earlier_addresses_are_offered_once_each_until_they_are_removed() {
        var first = shop.accept(place(TO_HOME).expect(202).orderId());
        place("{\"type\":\"DELIVERY\"," + OFFICE.substring(1)).expect(202);
        place("{\"type\":\"PICKUP\"}").expect(202);
        var last = "/api/addresses/" + place(TO_HOME).expect(202).text("id");
        assertThat(earlier(customer, "note")).containsExactly("Call first", "Ring twice");
        assertThat(earlier(staff, "note")).isEmpty();

        staff.delete(last).expect(404);
        customer.delete(last).expect(204);

        assertThat(earlier(customer, "postalCode")).containsExactly("30128");
        assertThat(shop.get(first).at("/fulfilment/address")).isEqualTo(JSON.readTree(ADDRESS));
    }

    @Test
    void an_address_is_found_in_korea_and_needs_no_postal_code_in_hong_kong() {
        var rules = customer.get("/api/addresses/rules").expect(200);
        var found = customer.post("/api/addresses/searches", "{\"q\":\"세종대로 110\"}").expect(200);
        var abroad = TO_HOME.replace("\"postalCode\":\"04524\",", "").replace("KR", "HK");

        assertThat(rules.text("searchIn")).isEqualTo("KR");
        assertThat(rules.at("withoutPostalCode").toString())
                .contains("\"HK\"")
                .doesNotContain("KR");
        assertThat(found.values("postalCode")).containsExactly("04524");
        assertThat(
                        place(abroad)
                                .expect(202)
                                .at("/fulfilment/address/postalCode")
                                .asString("absent"))
                .isEmpty();
    }

    @Test
    void an_irish_address_needs_no_eircode() {
        var irish = TO_HOME.replace("\"postalCode\":\"04524\",", "").replace("KR", "IE");

        assertThat(customer.get("/api/addresses/rules").at("optionalPostalCode").toString())
                .contains("IE")
                .doesNotContain("KR", "HK");
        assertThat(place(irish).expect(202).at("/fulfilment/address/postalCode").asString("absent"))
                .isEmpty();
    }

    @Test
    void two_parcels_have_a_number_and_a_link_each() {
        var order = paid(TO_HOME);
        var second = "B" + order.toString().substring(24);
        var body =
                """
                {"carrier":"cj 대한통운","trackingNumber":"5812-0034","moreTrackingNumbers":["%s","5812-0034"]}
                """
                        .formatted(second);

        staff.post(order, "shipment", body).expect(200);

        var seen = shop.get(order);
        var link = "https://trace.cjlogistics.com/next/tracking.html?wblNo=";
        assertThat(seen.text("/shipment/trackingNumber")).isEqualTo("5812-0034");
        assertThat(seen.values("trackingUrl")).containsExactly(link + "58120034", link + second);
        assertThat(staff.get("/api/carriers").expect(200).content())
                .contains("CJ대한통운")
                .doesNotContain("Colissimo");
        var file = staff.with("Accept", "text/csv").get("/api/orders?scope=all&q=" + second);
        assertThat(file.content()).contains(order.toString(), "Call first", "5812-0034; " + second);
    }

    @Test
    void an_order_with_an_invalid_postal_code_or_phone_number_is_rejected() {
        assertThat(place(TO_HOME.replace("04524", "x")).expect(400).invalidField())
                .isEqualTo("fulfilment.address.postalCode");
        assertThat(place(TO_HOME.replace("010-1234-5678", "none")).expect(400).invalidField())
                .isEqualTo("fulfilment.address.phone");
        assertThat(earlier(customer, "postalCode")).isEmpty();
    }

    @Test
    void an_order_and_its_parcel_are_found_however_their_numbers_are_written() {
        var order = paid(TO_HOME);
        var body =
                "{\"carrier\":\"Post\",\"trackingNumber\":\"7029-1999-0218\",\"moreTrackingNumbers\":[\"Q-71\"]}";
        staff.post(order, "shipment", body).expect(200);

        assertThat(
                        List.of(
                                order.number().replace(' ', '-'),
                                "2026.12.31 입금 110,000 LEE" + order.number(),
                                "702919990218",
                                "7029 1999 0218",
                                "https://post.example/track?no=702919990218",
                                "q71"))
                .allSatisfy(text -> assertThat(found(text)).contains(order.toString()));
        assertThat(List.of("7029-1999-0219", "1999-0218", "q712"))
                .allSatisfy(text -> assertThat(found(text)).doesNotContain(order.toString()));
    }

    private List<String> found(String text) {
        var path = "/api/orders?scope=all&q=" + URLEncoder.encode(text, StandardCharsets.UTF_8);
        return staff.get(path).expect(200).values("id");
    }

    @Test
    void only_an_address_in_the_customers_name_is_their_own() {
        var buyer = shop.newCustomer();
        var order =
                """
                {"lines":[{"productId":"%s","quantity":1}],"fulfilment":{"type":"DELIVERY","address":{
                 "recipient":"%s","phone":"010-1234-5678","postalCode":"04524","line1":"1 Sejong-daero"}}}
                """;
        buyer.post("/api/orders", order.formatted(UUID.randomUUID(), "Dr. TESTER")).expect(202);
        buyer.post("/api/orders", order.formatted(UUID.randomUUID(), "Lee Jun")).expect(202);

        assertThat(earlier(buyer, "recipient")).containsExactly("Lee Jun", "Dr. TESTER");
        assertThat(earlier(buyer, "own")).containsExactly("false", "true");
    }

    private List<String> earlier(Client of, String field) {
        return of.get("/api/addresses").expect(200).values(field);
    }

    @Test
    void until_it_is_paid_an_order_can_be_sent_or_collected_at_what_that_costs() {
        var order = shop.paymentRequested();
        var sent = "{\"type\":\"DELIVERY\",\"address\":%s}".formatted(ADDRESS);
        var collected = "{\"type\":\"PICKUP\"}";
        var incomplete = choose(order, "{\"type\":\"DELIVERY\"}", customer).expect(400);
        assertThat(incomplete.invalidField()).isEqualTo("address");
        choose(order, sent, shop.newCustomer()).expect(404);

        assertThat(choose(order, sent, customer).expect(200).number("total"))
                .isEqualTo(TOTAL + 3_000);
        assertThat(choose(order, collected, customer).expect(200).number("total")).isEqualTo(TOTAL);
        choose(order, sent, customer).expect(200);
        shop.pay(order);

        choose(order, collected, customer).assertProblem(409, "WRONG_STATUS");
        assertThat(shop.get(order).at("/fulfilment/address")).isEqualTo(JSON.readTree(ADDRESS));
        assertThat(shop.get(order).number("deliveryCost")).isEqualTo(3_000);
        assertThat(
                        jdbc.sql("select amount from payment where order_id = :id")
                                .param("id", order.value())
                                .query(Long.class)
                                .single())
                .isEqualTo(TOTAL + 3_000);
    }

    @Test
    void a_shipment_is_corrected_and_withdrawn_until_it_is_delivered() {
        var order = shop.paid();
        ship(order, "KP 1").expect(200);
        ship(order, "KP 1").expect(200);
        var corrected = ship(order, "KP 2").expect(200);

        assertThat(corrected.text("/shipment/trackingNumber")).isEqualTo("KP 2");
        var events = saga.await(2, order, OrderShipped.class);
        assertThat(events).extracting(OrderShipped::trackingNumber).containsExactly("KP 1", "KP 2");
        assertThat(events).extracting(OrderShipped::corrected).containsExactly(false, true);

        var withdrawn = staff.delete("/api/orders/" + order + "/shipment").expect(200);

        assertThat(withdrawn.text("status")).isEqualTo("PREPARING");
        assertThat(withdrawn.has("shipment")).isFalse();
        saga.await(order, ShipmentUndone.class);
        staff.delete("/api/orders/" + order + "/shipment").expect(409);
        ship(order, "KP 3").expect(200);
        staff.post(order, "delivery").expect(200);
        ship(order, "KP 4").assertProblem(409, "WRONG_STATUS");
        staff.delete("/api/orders/" + order + "/shipment").expect(409);
    }

    @ParameterizedTest
    @ValueSource(strings = {"readiness", "collection", "packing", "shipment", "delivery"})
    void customers_cannot_hand_orders_to_themselves(String action) {
        var order = shop.placed();

        customer.post(order, action, "{}").expect(403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"type\":\"DRONE\"}",
                "{\"type\":\"PICKUP\",\"note\":\"Ring\"}",
                "{\"type\":\"DELIVERY\"}",
                "{\"type\":\"DELIVERY\",\"address\":{}}",
                "{\"type\":\"PICKUP\",\"storeId\":\"0199a0b0-0000-7000-8000-000000000099\"}",
                "{\"type\":\"PICKUP\",\"address\":{\"recipient\":\"a\",\"phone\":\"1\",\"postalCode\":\"1\",\"line1\":\"a\",\"country\":\"KR\"}}"
            })
    void an_invalid_fulfilment_is_rejected(String fulfilment) {
        var problem = place(fulfilment).expect(400);

        assertThat(problem.code()).isEqualTo("INVALID_REQUEST");
        assertThat(problem.invalidField()).startsWith("fulfilment");
    }

    private OrderId paid(String fulfilment) {
        return shop.pay(shop.accept(place(fulfilment).expect(202).orderId()));
    }

    private TestResponse choose(OrderId order, String fulfilment, Client by) {
        return by.put("/api/orders/" + order + "/fulfilment", fulfilment);
    }

    private TestResponse place(String fulfilment) {
        return shop.order(",\"fulfilment\":" + fulfilment);
    }

    private TestResponse ship(OrderId order, String number) {
        var body = "{\"carrier\":\"Korea Post\",\"trackingNumber\":\"%s\"}".formatted(number);
        return staff.post(order, "shipment", body);
    }

    private TestResponse collect(OrderId order, String code, boolean checked) {
        var body = "{\"code\":\"%s\",\"identityChecked\":%s}".formatted(code, checked);
        return staff.post(order, "collection", body);
    }

    /// The ids of the orders that staff find by a code.
    private List<String> readyOrdersWithCode(String code) {
        return staff.get("/api/pickups?code=" + code)
                .expect(200)
                .body()
                .valueStream()
                .map(order -> order.get("id").asString())
                .toList();
    }
}
