package com.winemall.contracts.pricing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.winemall.contracts.Bottles;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveryRateTest {

    @Test
    void a_larger_parcel_cannot_cost_less() {
        var falling = List.of(new DeliveryPrice(6, 9_000), new DeliveryPrice(12, 6_000));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new DeliveryRate("Jeju", falling, null));
    }

    @Test
    void more_bottles_never_cost_less_even_in_several_parcels() {
        var prices = List.of(new DeliveryPrice(1, 6_000), new DeliveryPrice(2, 9_000));
        var rate = new DeliveryRate("Jeju", prices, null);

        var costs = IntStream.range(0, 6).mapToObj(it -> rate.listPriceOf(new Bottles(it)));

        assertThat(costs).containsExactly(0L, 6_000L, 9_000L, 15_000L, 18_000L, 24_000L);
    }
}
