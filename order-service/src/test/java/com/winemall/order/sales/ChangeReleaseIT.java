package com.winemall.order.sales;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.ShortenedTimeouts;
import com.winemall.order.TestResponse;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@OrderServiceTest
class ChangeReleaseIT {

    private final int port;
    private final Client admin;
    @AutoClose private final Merchant merchant;
    private final Warehouse warehouse;

    ChangeReleaseIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.port = port;
        this.admin = Client.admin(port);
        this.merchant = new Merchant(admin, jdbc);
        this.warehouse = merchant.warehouse;
    }

    @Test
    void everything_changes_until_the_sale_opens() {
        var sale = merchant.created(plan().price(9_000L).arrivalsPerSecond(5));
        var otherWine = new ProductId(UUID.randomUUID());
        warehouse.has(otherWine, 100);
        var start = TestClock.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.MICROS);

        var changed =
                merchant.change(
                        sale,
                        """
                        {"name":"Later","productId":"%s","quantity":20,"price":null,
                         "startsAt":"%s","endsAt":"%s","perCustomer":2,"hasWaitlist":true,
                         "arrivalsPerSecond":null}
                        """
                                .formatted(otherWine, start, start.plusSeconds(60)));

        assertThat(changed.text("name")).isEqualTo("Later");
        assertThat(changed.at("price").isNull()).isTrue();
        assertThat(changed.number("quantity")).isEqualTo(20);
        assertThat(changed.text("startsAt")).isEqualTo(start.toString());
        assertThat(changed.text("endsAt")).isEqualTo(start.plusSeconds(60).toString());
        assertThat(changed.number("perCustomer")).isEqualTo(2);
        assertThat(changed.at("hasWaitlist").asBoolean()).isTrue();
        assertThat(changed.has("arrivalsPerSecond")).isFalse();
        var opened = merchant.command(sale, "open");
        assertThat(opened.text("status")).isEqualTo("OPEN");
        assertThat(opened.number("price")).isEqualTo(Warehouse.LIST_PRICE);
        assertThat(warehouse.allotments(sale))
                .singleElement()
                .satisfies(command -> {
                    assertThat(command.productId()).isEqualTo(otherWine);
                    assertThat(command.quantity()).isEqualTo(20);
                });
    }

    @Test
    void the_end_of_an_open_sale_can_change() {
        var sale = merchant.opened(plan().endsAt(TestClock.now().plusSeconds(400)));
        var soon = TestClock.now().plusSeconds(3).truncatedTo(ChronoUnit.MICROS);

        assertThat(merchant.change(sale, "{\"quantity\":10}").number("quantity"))
                .as("nothing changes")
                .isEqualTo(10);
        // Opened by hand: the planned start is later than this end.
        assertThat(merchant.endAt(sale, soon).invalidField()).isEqualTo("endsAt");
        var end = TestClock.now().plusSeconds(500).truncatedTo(ChronoUnit.MICROS);
        assertThat(merchant.endAt(sale, end).text("endsAt")).isEqualTo(end.toString());
        assertThat(enter(sale).text("outcome")).isEqualTo("ADMITTED");
        merchant.command(sale, "close");
        assertThat(merchant.endAt(sale, end).code()).isEqualTo("WRONG_STATUS");
    }

    @Test
    void an_open_release_shrinks_to_what_is_promised_and_admits_no_more() {
        var sale = merchant.opened(plan());
        enter(sale).expect(201);
        enter(sale).expect(201);
        var writeOffs = "/api/sales/" + sale + "/write-offs";
        var dropped = "{\"quantity\":2,\"reason\":\"Dropped\"}";

        var tooFew = merchant.change(sale, "{\"quantity\":1}");
        merchant.change(sale, "{\"quantity\":5}").expect(200);
        admin.with("Idempotency-Key", "a").post(writeOffs, dropped).expect(200);
        admin.with("Idempotency-Key", "a").post(writeOffs, dropped).expect(200);

        assertThat(tooFew.code()).isEqualTo("UNITS_PROMISED");
        assertThat(tooFew.number("promised")).isEqualTo(2);
        assertThat(merchant.view(sale).number("remaining")).isEqualTo(1);
        enter(sale).expect(201);
        await().until(() -> enter(sale).code().equals("SOLD_OUT"));
        await().untilAsserted(() ->
                assertThat(warehouse.reductions(sale))
                        .extracting(ReduceAllotment::returned, ReduceAllotment::writtenOff)
                        .containsExactlyInAnyOrder(tuple(5, 0), tuple(5, 2)));
        await().untilAsserted(() ->
                assertThat(admin.get("/api/sales/" + sale + "/audit").number("drift")).isZero());
    }

    @Test
    void until_a_sale_opens_to_all_a_tier_has_its_own_customers_and_units() {
        var forAll = TestClock.now().plusSeconds(600).truncatedTo(ChronoUnit.MICROS);
        var sale = merchant.opened(plan().vipFirst(2, forAll));

        var tooEarly = enter(sale);
        assertThat(tooEarly.code()).isEqualTo("SALE_NOT_OPEN");
        assertThat(tooEarly.text("startsAt")).isEqualTo(forAll.toString());
        assertThat(enter(sale, vip()).text("outcome")).isEqualTo("ADMITTED");
        assertThat(merchant.view(sale).number("remaining")).isEqualTo(1);
        assertThat(enter(sale, vip()).text("outcome")).isEqualTo("ADMITTED");
        assertThat(enter(sale, vip()).code()).isEqualTo("SOLD_OUT");
        assertThat(merchant.view(sale).text("status")).isEqualTo("SOLD_OUT");
        assertThat(merchant.view(sale).text("/tiers/0/grade")).isEqualTo("VIP");
        assertThat(merchant.view(sale).text("/tiers/1/opensAt")).isEqualTo(forAll.toString());
    }

    @Test
    void the_lookup_for_emails_has_the_real_openings_and_follows_a_cancellation() {
        var forAll = TestClock.now().plusSeconds(600).truncatedTo(ChronoUnit.MICROS);
        var sale = merchant.opened(plan().vipFirst(2, forAll));
        var service = vip().withToken(null).asService();

        var open = service.get("/lookups/sales/" + sale).expect(200);
        assertThat(open.body().propertyNames())
                .contains(
                        "id",
                        "release",
                        "name",
                        "items",
                        "endsAt",
                        "lottery",
                        "boughtBefore",
                        "over");
        assertThat(open.text("/openings/0/grade")).isEqualTo("VIP");
        assertThat(open.time("/openings/0/at")).isBefore(TestClock.now());
        assertThat(open.time("/openings/1/at")).isEqualTo(forAll);
        assertThat(open.at("/openings/1/blocked")).hasToString("false");
        assertThat(
                        service.get("/lookups/sales/" + merchant.created(plan()))
                                .at("/openings/0")
                                .propertyNames())
                .containsExactlyInAnyOrder("at", "blocked");
        assertThat(service.get("/lookups/releases").content()).contains(sale.toString());
        assertThat(stageOf(sale.toString(), service)).isEqualTo("OPEN");

        Client.admin(service.port())
                .post("/api/sales/" + sale + "/cancellation", "{\"message\":\"Corked.\"}");

        var cancelledSale = service.get("/lookups/sales/" + sale);
        assertThat(cancelledSale.text("cancellationMessage")).isEqualTo("Corked.");
        assertThat(cancelledSale.at("over").asBoolean()).isTrue();
        assertThat(stageOf(sale.toString(), service)).isEqualTo("CANCELED");
        assertThat(service.get("/lookups/releases").content()).doesNotContain(sale.toString());
    }

    @Test
    void the_lookup_calls_a_release_sold_out_only_if_it_keeps_no_unit_for_a_later_tier() {
        var single = merchant.opened(plan());
        merchant.change(single, "{\"quantity\":1}").expect(200);
        var tiered = merchant.opened(plan().vipFirst(1, TestClock.now().plusSeconds(600)));
        var service = vip().withToken(null).asService();
        assertThat(service.get("/lookups/sales/" + single).at("soldOut")).hasToString("false");

        enter(single).expect(201);
        enter(tiered, vip()).expect(201);

        assertThat(service.get("/lookups/sales/" + single).at("soldOut")).hasToString("true");
        assertThat(service.get("/lookups/sales/" + tiered).at("soldOut")).hasToString("false");
    }

    @Test
    void tiers_can_be_changed_until_the_sale_opens() {
        var sale = merchant.created(plan());
        var start = merchant.view(sale).text("startsAt");
        var later = Instant.parse(start).plusSeconds(60);

        assertThat(merchant.change(sale, tiers(later, start)).invalidField())
                .isEqualTo("tiers[0].opensAt");
        assertThat(merchant.change(sale, tiers(start, start)).invalidField())
                .isEqualTo("tiers[1].opensAt");
        assertThat(merchant.change(sale, tiers(start, later)).at("tiers").size()).isEqualTo(2);
        assertThat(merchant.view(sale).at("tiers").size()).isEqualTo(2);
        assertThat(merchant.change(sale, "{\"tiers\":null}").has("tiers")).isFalse();
    }

    @Test
    void a_group_enters_before_all_other_customers() {
        var club = UUID.randomUUID();
        var sale = merchant.created(plan());
        var start = merchant.view(sale).text("startsAt");
        var tiers = "{\"tiers\":[{\"groupId\":\"%s\",\"opensAt\":\"%s\"}%s]}";
        var forAll = ",{\"opensAt\":\"%s\"}".formatted(Instant.parse(start).plusSeconds(60));

        assertThat(merchant.change(sale, tiers.formatted(club, start, "")).invalidField())
                .isEqualTo("tiers[0].groupId");
        merchant.change(sale, tiers.formatted(club, start, forAll)).expect(200);
        merchant.command(sale, "open").expect(200);
        merchant.awaitStatus(sale, "OPEN");

        assertThat(enter(sale, vip()).code()).isEqualTo("SALE_NOT_OPEN");
        assertThat(
                        enter(sale, Client.newPerson(port, id -> TestTokens.inGroup(id, club)))
                                .text("outcome"))
                .isEqualTo("ADMITTED");
    }

    private static String tiers(Object first, Object second) {
        return """
        {"tiers":[{"grade":"VIP","opensAt":"%s"},{"opensAt":"%s"}]}
        """
                .formatted(first, second);
    }

    @Test
    void a_sale_that_ends_earlier_or_later_than_planned_closes_at_the_new_time() {
        var start = TestClock.now().minusSeconds(1);
        var inAnHour = start.plusSeconds(3_600);
        var shorter = merchant.opened(plan().startsAt(start).endsAt(inAnHour));
        var longer = merchant.opened(plan().startsAt(start).endsAt(inAnHour));

        var soon = TestClock.now().plusSeconds(60);
        merchant.endAt(longer, soon).expect(200);

        merchant.endAt(longer, inAnHour).expect(200);
        merchant.endAt(shorter, soon.plusSeconds(1)).expect(200);
        TestClock.RUNNING.advanceTo(soon.plusSeconds(1));

        merchant.awaitStatus(shorter, "CLOSED");
        assertThat(enter(shorter).code()).isEqualTo("SALE_CLOSED");
        assertThat(enter(longer).text("outcome")).isEqualTo("ADMITTED");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '#',
            value = {
                "{\"name\":null}|name",
                "{\"name\":\" \"}|name",
                "{\"quantity\":null}|quantity",
                "{\"quantity\":0}|quantity",
                "{\"price\":0}|price",
                "{\"endsAt\":\"2020-01-01T00:00:00Z\"}|endsAt",
                "{\"status\":\"OPEN\"}|status",
                "{\"remaining\":7}|remaining",
            })
    void invalid_and_impossible_changes_are_rejected(String body, String field) {
        var sale = merchant.created(plan());
        var before = merchant.view(sale);

        var rejected = merchant.change(sale, body);

        assertThat(rejected.code()).isEqualTo("INVALID_REQUEST");
        assertThat(rejected.invalidField()).isEqualTo(field);
        var after = merchant.view(sale);
        assertThat(after.at("name")).isEqualTo(before.at("name"));
        assertThat(after.at("endsAt")).isEqualTo(before.at("endsAt"));
    }

    @Test
    void only_operators_change_sales_that_exist() {
        var sale = merchant.created(plan());
        var path = "/api/sales/" + sale;

        assertThat(Client.customer(port).patch(path, "{}").code()).isEqualTo("FORBIDDEN");
        assertThat(merchant.change(new SaleId(UUID.randomUUID()), "{}").code())
                .isEqualTo("SALE_NOT_FOUND");
    }

    @Test
    void a_planned_sale_is_deleted_and_returns_its_units_also_if_the_first_request_is_lost() {
        var sale = merchant.created(plan());
        assertThat(listed()).contains(sale.toString());
        warehouse.silent(true);

        merchant.delete(sale).expect(204);

        await().until(() -> warehouse.isReturned(sale));
        warehouse.silent(false);
        merchant.awaitStored(sale, "CLOSED");
        assertThat(listed()).doesNotContain(sale.toString());
        assertThat(merchant.view(sale).code()).isEqualTo("SALE_NOT_FOUND");
        assertThat(enter(sale).code()).isEqualTo("SALE_NOT_FOUND");
        assertThat(merchant.delete(sale).code()).isEqualTo("SALE_NOT_FOUND");
        assertThat(List.of("open", "pause", "resume", "close"))
                .map(command -> merchant.command(sale, command))
                .map(TestResponse::code)
                .containsOnly("SALE_NOT_FOUND");
    }

    @Test
    void a_sale_that_is_deleted_while_it_requests_its_units_never_opens(
            @Autowired ShortenedTimeouts timeouts) {
        timeouts.shorten();
        warehouse.silent(true);
        var sale = merchant.created(plan().startsAt(TestClock.now()));
        awaitAsTimePasses().until(() -> !warehouse.allotments(sale).isEmpty());

        merchant.delete(sale).expect(204);
        warehouse.replyAgain(warehouse.allotments(sale));
        warehouse.silent(false);

        merchant.awaitStored(sale, "CLOSED");
        assertThat(enter(sale).code()).isEqualTo("SALE_NOT_FOUND");
    }

    @Test
    void an_open_sale_is_deleted_only_after_it_was_closed_without_customers() {
        var unvisited = merchant.opened(plan());
        var visited = merchant.opened(plan());
        assertThat(merchant.delete(unvisited).code()).isEqualTo("SALE_STILL_OPEN");

        assertThat(enter(visited).text("outcome")).isEqualTo("ADMITTED");
        merchant.command(visited, "close");
        merchant.command(unvisited, "close");

        awaitAsTimePasses()
                .until(() -> merchant.delete(visited).code().equals("SALE_HAS_CUSTOMERS"));
        awaitAsTimePasses().until(() -> merchant.delete(unvisited).status() == 204);
        await().until(() -> warehouse.isReturned(unvisited));
        assertThat(listed()).contains(visited.toString()).doesNotContain(unvisited.toString());
    }

    private List<String> listed() {
        return admin.get("/api/sales").values("id");
    }

    private Client vip() {
        return Client.newPerson(port, TestTokens::vip);
    }

    private TestResponse enter(SaleId sale) {
        return enter(sale, Client.customer(port));
    }

    private static TestResponse enter(SaleId sale, Client customer) {
        return customer.post("/api/sales/" + sale + "/entries", "{}");
    }

    private static String stageOf(String sale, Client service) {
        return service.get("/lookups/sales")
                .body()
                .valueStream()
                .filter(it -> it.get("saleId").asString().equals(sale))
                .findAny()
                .orElseThrow()
                .get("stage")
                .asString();
    }
}
