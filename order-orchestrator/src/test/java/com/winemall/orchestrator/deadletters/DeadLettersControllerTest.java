package com.winemall.orchestrator.deadletters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.orchestrator.deadletters.FakeDeadLetters.Letter;
import com.winemall.orchestrator.services.ServiceAddresses;
import com.winemall.starter.calls.Instances;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.ResponseEntity;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DeadLettersControllerTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final FakeDeadLetters orders = new FakeDeadLetters("order-service");
    private final FakeDeadLetters products = new FakeDeadLetters("product-service");
    private final DeadLettersController controller =
            new DeadLettersController(
                    new ServiceAddresses(services()),
                    new DeadLetterClient(RestClient.builder()),
                    JSON);

    @AfterEach
    void close() {
        orders.close();
        products.close();
    }

    @Test
    void letters_of_all_services_are_merged_newest_first() {
        List<Letter> letters = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            letters.add((i % 3 == 0 ? orders : products).add("topic", START.plusSeconds(i / 2)));
        }
        letters.sort(Letter.NEWEST_FIRST);

        for (int page = 0; page < 4; page++) {
            var response = search("page=" + page + "&size=40", new Paging(page, 40, null));

            assertThat(content(response))
                    .isEqualTo(letters.subList(page * 40, Math.min(150, page * 40 + 40)));
            assertThat(document(response).at("/page/totalElements").asInt()).isEqualTo(150);
            assertThat(document(response).at("/page/totalPages").asInt()).isEqualTo(4);
        }
    }

    @Test
    void filters_are_passed_to_all_services() {
        products.add("other", START);
        var wanted = orders.add("order.outcomes", START);

        var response = search("page=0&topic=order.outcomes&size=5", new Paging(0, 5, null));

        assertThat(content(response)).containsExactly(wanted);
    }

    @Test
    void a_service_that_does_not_respond_is_left_out_and_named() {
        var letter = products.add("topic", START);
        orders.close();

        var response = search(null, new Paging(null, null, null));

        assertThat(content(response)).containsExactly(letter);
        assertThat(document(response).at("/unavailable/0").asString()).isEqualTo("order-service");
    }

    @Test
    void without_any_response_the_letters_are_unavailable() {
        orders.respondWith(503);
        products.close();

        assertUnavailable(() -> search(null, new Paging(null, null, null)));
    }

    @Test
    void a_refusal_is_forwarded() {
        orders.respondWith(403);

        var response = search(null, new Paging(null, null, null));

        assertThat(response.getStatusCode().value()).isEqualTo(403);
        assertThat(document(response).path("instance").asString()).isEqualTo("/api/dead-letters");
    }

    @Test
    void the_service_that_has_the_letter_decides() {
        var letter = orders.add("topic", START);
        products.add("topic", START);

        var redriven = decide(letter.id(), "redrive", null);
        var discarded = decide(letter.id(), "discard", "{\"reason\":\"a test\"}");

        assertThat(redriven.getStatusCode().value()).isEqualTo(200);
        assertThat(discarded.getStatusCode().value()).isEqualTo(200);
        assertThat(orders.decisions()).containsExactly("redrive", "discard{\"reason\":\"a test\"}");
        assertThat(products.decisions()).isEmpty();
    }

    @Test
    void a_letter_is_unknown_only_if_all_services_responded() {
        var unknown = UUID.randomUUID();

        assertThat(decide(unknown, "redrive", null).getStatusCode().value()).isEqualTo(404);

        products.close();
        assertUnavailable(() -> decide(unknown, "redrive", null));
    }

    private ResponseEntity<?> search(String query, Paging paging) {
        var request = new MockHttpServletRequest("GET", "/api/dead-letters");
        request.setQueryString(query);
        return controller.search(paging, request, "Bearer token");
    }

    private ResponseEntity<?> decide(UUID letter, String decision, String body) {
        var request = new MockHttpServletRequest("POST", "/api/dead-letters/" + letter);
        return decision.equals("redrive")
                ? controller.redrive(letter.toString(), request, "Bearer token")
                : controller.discard(letter.toString(), body, request, "Bearer token");
    }

    private static void assertUnavailable(Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem()).isEqualTo(CommonProblem.SERVICE_UNAVAILABLE));
    }

    private static List<Letter> content(ResponseEntity<?> response) {
        return document(response)
                .path("content")
                .valueStream()
                .map(letter -> JSON.treeToValue(letter, Letter.class))
                .toList();
    }

    private static JsonNode document(ResponseEntity<?> response) {
        return JSON.valueToTree(response.getBody());
    }

    private Map<String, Instances> services() {
        Map<String, Instances> services = new LinkedHashMap<>();
        Stream.of(Map.entry("order-service", orders), Map.entry("product-service", products))
                .forEach(entry -> services.put(entry.getKey(), entry.getValue().address()));
        return services;
    }
}
