package com.winemall.order.sales.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.queries.BuyerRepository;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SuggestionTest {

    @Test
    void units_follow_what_was_spent() {
        assertThat(Suggestion.divide(10, spent(600, 300, 100, 10), 999))
                .containsExactly(6, 3, 1, 0);
    }

    @Test
    void what_exceeds_the_limit_goes_to_the_others() {
        assertThat(Suggestion.divide(10, spent(600, 300, 100), 4)).containsExactly(4, 4, 2);
    }

    @Test
    void units_are_left_when_all_have_reached_the_limit() {
        assertThat(Suggestion.divide(10, spent(600, 300), 2)).containsExactly(2, 2);
    }

    private static List<BuyerRepository.Buyer> spent(long... amounts) {
        return Arrays.stream(amounts)
                .mapToObj(amount ->
                        new BuyerRepository.Buyer(
                                new CustomerId(UUID.randomUUID()), amount, 1, Instant.EPOCH))
                .toList();
    }
}
