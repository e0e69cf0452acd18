package com.winemall.orchestrator.deadletters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.starter.clients.Instances;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.involvement.StaffInvolvement;
import com.winemall.starter.messaging.deadletter.DeadLetterView;
import com.winemall.starter.messaging.deadletter.Discard;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;

@Tag("slow")
class DeadLettersControllerTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String TOKEN = "Bearer token";

    private final FakeDeadLetters orders = new FakeDeadLetters("order-service");
    private final FakeDeadLetters products = new FakeDeadLetters("product-service");
    private final FakeDeadLetters others = new FakeDeadLetters("another service");
    private final List<UUID> reported = new ArrayList<>();
    private final StaffInvolvement involvement =
            new StaffInvolvement(null, Clock.systemUTC()) {
                @Override
                public void reportAhead(Collection<UUID> subjects) {
                    if (products.decisions().isEmpty()) {
                        reported.addAll(subjects);
                    }
                }
            };
    private final DeadLettersController controller =
            new DeadLettersController(
                    new ServiceClientFactory(this::addressOf, "key", RestClient.builder()),
                    involvement);

    @AfterEach
    void close() {
        orders.close();
        products.close();
        others.close();
    }

    @Test
    void letters_of_all_services_are_merged_newest_first() {
        List<DeadLetterView> letters = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            letters.add((i % 3 == 0 ? orders : products).add("topic", START.plusSeconds(i / 2)));
        }
        letters.sort(FakeDeadLetters.NEWEST_FIRST);

        for (int page = 0; page < 4; page++) {
            var response = search(null, new Paging(page, 40, null));

            assertThat(response.content())
                    .isEqualTo(letters.subList(page * 40, Math.min(150, page * 40 + 40)));
            assertThat(response.page().totalElements()).isEqualTo(150);
            assertThat(response.page().totalPages()).isEqualTo(4);
        }
    }

    @Test
    void filters_are_passed_to_all_services() {
        products.add("other", START);
        var expected = orders.add("order.outcomes", START);

        var response = search("order.outcomes", new Paging(0, 5, null));

        assertThat(response.content()).containsExactly(expected);
    }

    @Test
    void a_service_that_does_not_respond_is_left_out_and_named() {
        var letter = products.add("topic", START);
        orders.close();

        var response = search(null, new Paging(null, null, null));

        assertThat(response.content()).containsExactly(letter);
        assertThat(response.unavailable()).containsExactly("order-service");
    }

    @Test
    void without_any_response_the_letters_are_unavailable() {
        orders.respondWith(503);
        products.close();
        others.close();

        assertRejected(
                CommonProblem.SERVICE_UNAVAILABLE,
                () -> search(null, new Paging(null, null, null)));
    }

    @Test
    void the_key_of_a_letter_is_reported_as_staff_involvement_before_the_decision() {
        var letter = products.add("topic", START);

        controller.redrive(letter.id(), TOKEN);

        assertThat(reported).containsExactly(UUID.fromString(letter.key()));
    }

    @Test
    void a_rejection_is_forwarded() {
        orders.respondWith(403);

        var rejection = new Problem("TEST", 403, "");
        assertRejected(rejection, () -> search(null, new Paging(null, null, null)));
        assertRejected(rejection, () -> controller.redrive(UUID.randomUUID(), TOKEN));
    }

    @Test
    void the_service_that_has_the_letter_decides() {
        var letter = orders.add("topic", START);
        products.add("topic", START);

        var redriven = controller.redrive(letter.id(), TOKEN);
        var discarded = controller.discard(letter.id(), new Discard("a test"), TOKEN);

        assertThat(List.of(redriven, discarded)).containsOnly(letter);
        assertThat(orders.decisions()).containsExactly("redrive", "discard{\"reason\":\"a test\"}");
        assertThat(products.decisions()).isEmpty();
    }

    @Test
    void a_letter_is_unknown_only_if_all_services_responded() {
        var unknown = UUID.randomUUID();

        assertRejected(CommonProblem.NOT_FOUND, () -> controller.redrive(unknown, TOKEN));

        products.close();
        assertRejected(CommonProblem.SERVICE_UNAVAILABLE, () -> controller.redrive(unknown, TOKEN));
    }

    private DeadLettersController.DeadLetterPage search(@Nullable String topic, Paging paging) {
        return controller.search(paging, topic, null, null, TOKEN);
    }

    private static void assertRejected(Problem problem, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        ProblemException.class, e -> assertThat(e.problem()).isEqualTo(problem));
    }

    private Instances addressOf(ShopService service) {
        return Map.of(ShopService.ORDERS, orders, ShopService.PRODUCTS, products)
                .getOrDefault(service, others)
                .address();
    }
}
