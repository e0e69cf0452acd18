package com.winemall.order.orders.limits;

import static com.winemall.order.Shop.ALMAVIVA;
import static com.winemall.order.Shop.BAROLO;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Bottles;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnpaidUnitsTest {

    private static final Bottles LIMIT = new Bottles(24);

    @ParameterizedTest
    @CsvSource({
        "0, 36, 72, 1, false",
        "0, 36, 71, 1, true",
        "0, 24, 24, 1, false",
        "0, 25, 25, 1, true",
        "36, 14, 100, 1, false",
        "36, 15, 100, 1, true",
        "0, 6, 12, 6, false",
        "0, 4, 4, 6, false",
        "0, 5, 9, 6, true",
        "0, 25, 49, 0, true"
    })
    void beyond_the_limit_a_customer_can_have_half_of_a_wine(
            int unpaid, int ordered, int available, int packSize, boolean isRejected) {
        var scarce =
                new UnpaidUnits(Map.of(BAROLO, unpaid))
                        .scarceBeyond(
                                LIMIT,
                                new UnpaidUnits(Map.of(BAROLO, ordered)),
                                Map.of(BAROLO, available),
                                _ -> packSize);

        assertThat(scarce.contains(BAROLO)).isEqualTo(isRejected);
    }

    @Test
    void the_well_stocked_wine_of_an_order_counts_only_against_later_orders() {
        var available = Map.of(BAROLO, 500, ALMAVIVA, 1);
        var party = new UnpaidUnits(Map.of(BAROLO, 120));
        var lastBottle = new UnpaidUnits(Map.of(ALMAVIVA, 1));

        assertThat(UnpaidUnits.NONE.scarceBeyond(LIMIT, party.plus(lastBottle), available, _ -> 1))
                .isEmpty();
        assertThat(party.scarceBeyond(LIMIT, party.plus(lastBottle), available, _ -> 1))
                .containsExactly(ALMAVIVA);
    }
}
