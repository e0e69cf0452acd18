package com.winemall.order.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.ProductId;
import com.winemall.order.OrderServiceTest;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@OrderServiceTest
class ChangeEventIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final RestClient http;
    private final SaleEvents events;
    private final Warehouse warehouse = new Warehouse();
    private final ProductId wine = new ProductId(UUID.randomUUID());
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));

    ChangeEventIT(@LocalServerPort int port, SaleEvents events) {
        this.events = events;
        http =
                RestClient.builder()
                        .baseUrl("http://127.0.0.1:" + port)
                        .defaultStatusHandler(_ -> true, (_, _) -> {})
                        .build();
        warehouse.has(wine, 100);
    }

    @AfterEach
    void close() {
        warehouse.close();
    }

    @Test
    void everything_changes_until_the_event_opens() {
        var event = created(new EventPlanJson().price(9_000L).arrivalsPerSecond(5));
        var otherWine = new ProductId(UUID.randomUUID());
        warehouse.has(otherWine, 100);
        var start = Instant.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.MICROS);

        var changed =
                change(
                        event,
                        """
                        {"name":"Later","productId":"%s","quantity":20,"price":null,
                         "startsAt":"%s","endsAt":"%s","perCustomer":2,"waitingLine":true,
                         "arrivalsPerSecond":null}
                        """
                                .formatted(otherWine, start, start.plusSeconds(60)));

        assertThat(changed.path("name").asString()).isEqualTo("Later");
        assertThat(changed.path("price").isNull()).isTrue();
        assertThat(changed.path("quantity").asInt()).isEqualTo(20);
        assertThat(changed.path("startsAt").asString()).isEqualTo(start.toString());
        assertThat(changed.path("endsAt").asString()).isEqualTo(start.plusSeconds(60).toString());
        assertThat(changed.path("perCustomer").asInt()).isEqualTo(2);
        assertThat(changed.path("waitingLine").asBoolean()).isTrue();
        assertThat(changed.has("arrivalsPerSecond")).isFalse();
        var opened = send(HttpMethod.POST, "/api/events/" + event + "/open", null, admin);
        assertThat(opened.path("status").asString()).isEqualTo("OPEN");
        assertThat(opened.path("price").asLong()).isEqualTo(Warehouse.LIST_PRICE);
        assertThat(warehouse.allotments(event))
                .singleElement()
                .satisfies(command -> {
                    assertThat(command.productId()).isEqualTo(otherWine);
                    assertThat(command.quantity()).isEqualTo(20);
                });
        send(HttpMethod.POST, "/api/events/" + event + "/close", null, admin);
    }

    @Test
    void the_end_of_an_open_event_can_change_and_its_quantity_cannot_fall() {
        var event = created(new EventPlanJson().endsAt(Instant.now().plusSeconds(400)));
        send(HttpMethod.POST, "/api/events/" + event + "/open", null, admin);
        var soon = Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.MICROS);

        assertThat(change(event, "{\"quantity\":9}").path("code").asString())
                .isEqualTo("WRONG_STATUS");
        assertThat(change(event, "{\"quantity\":10}").path("quantity").asInt())
                .as("nothing changes")
                .isEqualTo(10);
        // Opened by hand: the planned start is later than this end.
        assertThat(wrongField(change(event, "{\"endsAt\":\"%s\"}".formatted(soon))))
                .isEqualTo("endsAt");
        var end = Instant.now().plusSeconds(500).truncatedTo(ChronoUnit.MICROS);
        assertThat(change(event, "{\"endsAt\":\"%s\"}".formatted(end)).path("endsAt").asString())
                .isEqualTo(end.toString());
        assertThat(enter(event).path("outcome").asString()).isEqualTo("ADMITTED");
        send(HttpMethod.POST, "/api/events/" + event + "/close", null, admin);
        assertThat(change(event, "{\"endsAt\":\"%s\"}".formatted(end)).path("code").asString())
                .isEqualTo("WRONG_STATUS");
    }

    @Test
    void until_an_event_opens_to_all_a_tier_has_its_own_customers_and_units() {
        var forAll = Instant.now().plusSeconds(600).truncatedTo(ChronoUnit.MICROS);
        var event = created(new EventPlanJson().vipFirst(2, forAll));
        send(HttpMethod.POST, "/api/events/" + event + "/open", null, admin);

        var tooEarly = enter(event);
        assertThat(tooEarly.path("code").asString()).isEqualTo("EVENT_NOT_OPEN");
        assertThat(tooEarly.path("startsAt").asString()).isEqualTo(forAll.toString());
        assertThat(enter(event, vip()).path("outcome").asString()).isEqualTo("ADMITTED");
        assertThat(view(event).path("remaining").asInt()).isEqualTo(1);
        assertThat(enter(event, vip()).path("outcome").asString()).isEqualTo("ADMITTED");
        assertThat(enter(event, vip()).path("code").asString()).isEqualTo("SOLD_OUT");
        assertThat(view(event).path("status").asString()).isEqualTo("SOLD_OUT");
        assertThat(view(event).at("/tiers/0/grade").asString()).isEqualTo("VIP");
        assertThat(view(event).at("/tiers/1/opensAt").asString()).isEqualTo(forAll.toString());
        send(HttpMethod.POST, "/api/events/" + event + "/close", null, admin);
    }

    @Test
    void tiers_can_be_changed_until_the_event_opens() {
        var event = created(new EventPlanJson());
        var start = view(event).path("startsAt").asString();
        var later = Instant.parse(start).plusSeconds(60);

        assertThat(wrongField(change(event, tiers(later, start)))).isEqualTo("tiers[0].opensAt");
        assertThat(wrongField(change(event, tiers(start, start)))).isEqualTo("tiers[1].opensAt");
        assertThat(change(event, tiers(start, later)).path("tiers").size()).isEqualTo(2);
        assertThat(view(event).path("tiers").size()).isEqualTo(2);
        assertThat(change(event, "{\"tiers\":null}").has("tiers")).isFalse();
    }

    private static String tiers(Object first, Object second) {
        return """
        {"tiers":[{"grade":"VIP","opensAt":"%s"},{"opensAt":"%s"}]}
        """
                .formatted(first, second);
    }

    @Test
    void an_event_that_ends_earlier_or_later_than_planned_closes_at_the_new_time() {
        var start = Instant.now().minusSeconds(1);
        var shorter = created(new EventPlanJson().startsAt(start).endsAt(start.plusSeconds(3_600)));
        var longer = created(new EventPlanJson().startsAt(start).endsAt(start.plusSeconds(6)));
        awaitStatus(shorter, "OPEN");
        awaitStatus(longer, "OPEN");

        var soon = Instant.now().plusSeconds(4);
        change(shorter, "{\"endsAt\":\"%s\"}".formatted(soon));
        change(longer, "{\"endsAt\":\"%s\"}".formatted(soon.plusSeconds(3_600)));

        awaitStatus(shorter, "CLOSED");
        assertThat(enter(shorter).path("code").asString()).isEqualTo("EVENT_CLOSED");
        await().atMost(TIMEOUT).until(() -> Instant.now().isAfter(start.plusSeconds(8)));
        assertThat(enter(longer).path("outcome").asString()).isEqualTo("ADMITTED");
        send(HttpMethod.POST, "/api/events/" + longer + "/close", null, admin);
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
    void invalid_and_impossible_changes_are_refused(String body, String field) {
        var event = created(new EventPlanJson());
        var before = send(HttpMethod.GET, "/api/events/" + event, null, admin);

        var refused = change(event, body);

        assertThat(refused.path("code").asString()).isEqualTo("INVALID_REQUEST");
        assertThat(wrongField(refused)).isEqualTo(field);
        var after = send(HttpMethod.GET, "/api/events/" + event, null, admin);
        assertThat(after.path("name")).isEqualTo(before.path("name"));
        assertThat(after.path("endsAt")).isEqualTo(before.path("endsAt"));
    }

    @Test
    void only_operators_change_events_that_exist() {
        var event = created(new EventPlanJson());
        var path = "/api/events/" + event;
        var customer = TestTokens.customer(new CustomerId(UUID.randomUUID()));

        assertThat(send(HttpMethod.PATCH, path, "{}", customer).path("code").asString())
                .isEqualTo("FORBIDDEN");
        assertThat(change(new EventId(UUID.randomUUID()), "{}").path("code").asString())
                .isEqualTo("EVENT_NOT_FOUND");
    }

    @Test
    void a_planned_event_is_deleted_and_returns_its_units_also_if_the_first_request_is_lost() {
        var event = created(new EventPlanJson());
        assertThat(listed()).contains(event.toString());
        warehouse.silent(true);

        assertThat(delete(event)).isEqualTo("deleted");

        await().atMost(TIMEOUT).until(() -> warehouse.isReturned(event));
        warehouse.silent(false);
        await().atMost(TIMEOUT)
                .until(() -> events.find(event).orElseThrow().status() == EventStatus.CLOSED);
        assertThat(listed()).doesNotContain(event.toString());
        assertThat(view(event).path("code").asString()).isEqualTo("EVENT_NOT_FOUND");
        assertThat(enter(event).path("code").asString()).isEqualTo("EVENT_NOT_FOUND");
        assertThat(delete(event)).isEqualTo("EVENT_NOT_FOUND");
        assertThat(List.of("open", "pause", "resume", "close"))
                .map(command ->
                        send(HttpMethod.POST, "/api/events/" + event + "/" + command, null, admin))
                .map(answer -> answer.path("code").asString())
                .containsOnly("EVENT_NOT_FOUND");
    }

    @Test
    void an_event_that_is_deleted_while_it_asks_for_its_units_never_opens() {
        warehouse.silent(true);
        var event = created(new EventPlanJson().startsAt(Instant.now()));
        await().atMost(TIMEOUT).until(() -> !warehouse.allotments(event).isEmpty());

        assertThat(delete(event)).isEqualTo("deleted");
        warehouse.repeats(warehouse.allotments(event));
        warehouse.silent(false);

        await().atMost(TIMEOUT)
                .until(() -> events.find(event).orElseThrow().status() == EventStatus.CLOSED);
        assertThat(enter(event).path("code").asString()).isEqualTo("EVENT_NOT_FOUND");
    }

    @Test
    void an_open_event_is_deleted_only_after_it_was_closed_without_customers() {
        var unvisited = created(new EventPlanJson());
        var visited = created(new EventPlanJson());
        send(HttpMethod.POST, "/api/events/" + unvisited + "/open", null, admin);
        send(HttpMethod.POST, "/api/events/" + visited + "/open", null, admin);
        assertThat(delete(unvisited)).isEqualTo("EVENT_STILL_OPEN");

        assertThat(enter(visited).path("outcome").asString()).isEqualTo("ADMITTED");
        send(HttpMethod.POST, "/api/events/" + visited + "/close", null, admin);
        send(HttpMethod.POST, "/api/events/" + unvisited + "/close", null, admin);

        await().atMost(TIMEOUT).until(() -> delete(visited).equals("EVENT_HAS_CUSTOMERS"));
        await().atMost(TIMEOUT).until(() -> delete(unvisited).equals("deleted"));
        await().atMost(TIMEOUT).until(() -> warehouse.isReturned(unvisited));
        assertThat(listed()).contains(visited.toString()).doesNotContain(unvisited.toString());
    }

    /// @return the problem's code, or `deleted`
    private String delete(EventId event) {
        var problem =
                http.delete()
                        .uri("/api/events/" + event)
                        .headers(it -> it.setBearerAuth(admin))
                        .retrieve()
                        .body(String.class);
        return problem == null
                ? "deleted"
                : JsonMapper.shared().readTree(problem).path("code").asString();
    }

    private List<String> listed() {
        return send(HttpMethod.GET, "/api/events", null, admin).findValuesAsString("id");
    }

    private EventId created(EventPlanJson plan) {
        var body = plan.or(wine).json();
        return new EventId(
                UUID.fromString(
                        send(HttpMethod.POST, "/api/events", body, admin).path("id").asString()));
    }

    private JsonNode change(EventId event, String body) {
        return send(HttpMethod.PATCH, "/api/events/" + event, body, admin);
    }

    private JsonNode view(EventId event) {
        return send(HttpMethod.GET, "/api/events/" + event, null, admin);
    }

    private static String vip() {
        return TestTokens.vip(new CustomerId(UUID.randomUUID()));
    }

    private JsonNode enter(EventId event) {
        return enter(event, TestTokens.customer(new CustomerId(UUID.randomUUID())));
    }

    private JsonNode enter(EventId event, String customer) {
        return send(HttpMethod.POST, "/api/events/" + event + "/entries", "{}", customer);
    }

    private void awaitStatus(EventId event, String status) {
        await().atMost(TIMEOUT)
                .until(() ->
                        send(HttpMethod.GET, "/api/events/" + event, null, admin)
                                .path("status")
                                .asString()
                                .equals(status));
    }

    private static String wrongField(JsonNode problem) {
        return problem.at("/errors/0/field").asString();
    }

    private JsonNode send(HttpMethod method, String path, @Nullable String body, String token) {
        var request = http.method(method).uri(path).headers(it -> it.setBearerAuth(token));
        if (body != null) {
            request.contentType(MediaType.APPLICATION_JSON).body(body);
        }
        return JsonMapper.shared().readTree(request.retrieve().body(String.class));
    }
}
