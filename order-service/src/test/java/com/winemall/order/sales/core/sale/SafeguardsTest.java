package com.winemall.order.sales.core.sale;

import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SafeguardsTest {

    @Test
    void an_account_has_to_be_confirmed_before_the_time_that_the_merchant_chose() {
        var safeguards = new Safeguards(null, NOON, true, null);

        assertThat(safeguards.admitsAccount(NOON.minusSeconds(1))).isTrue();
        assertThat(safeguards.admitsAccount(NOON)).isFalse();
        assertThat(safeguards.admitsAccount(null)).isFalse();
    }

    @Test
    void without_such_a_time_an_account_is_enough_unless_a_purchase_is_demanded() {
        assertThat(Safeguards.NONE.admitsAccount(null)).isTrue();
        assertThat(new Safeguards(null, null, true, null).admitsAccount(NOON)).isFalse();
    }

    @Test
    void times_are_whole_seconds_and_false_is_the_same_as_absent() {
        assertThat(new Safeguards(Duration.ofMillis(2_500), NOON.plusMillis(1), false, false))
                .extracting(
                        Safeguards::lottery,
                        Safeguards::confirmedBefore,
                        Safeguards::boughtBefore,
                        Safeguards::reviewed)
                .containsExactly(Duration.ofSeconds(2), NOON, null, null);
    }
}
