package com.winemall.order.sales.core.sale;

import static com.winemall.order.sales.core.rules.StoredSale.END;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.PRICE;
import static com.winemall.order.sales.core.rules.StoredSale.WINE;
import static com.winemall.order.sales.core.rules.StoredSale.plan;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SalePlanTest {

    @Test
    void a_limit_and_tiers_are_terms_of_a_release() {
        assertThat(plan(5).hasReleaseTerms()).isFalse();
        assertThat(plan(5).forWine(WINE, 5, PRICE, 2, List.of()).hasReleaseTerms()).isTrue();
        assertThat(plan(5, new Tier(null, NOON, null, null, null)).hasReleaseTerms()).isTrue();
    }

    @Test
    void wines_share_the_times_of_their_tiers_and_keep_their_own_numbers() {
        var shared = plan(5, new Tier(null, NOON, 4, 1, null));
        var own = plan(9, new Tier(null, END, 7, 3, null));

        assertThat(shared.withWineOf(own)).isEqualTo(plan(9, new Tier(null, NOON, 7, 3, null)));
        assertThat(shared.withWineOf(plan(9))).isEqualTo(shared.withQuantity(9));
    }

    @Test
    void the_shops_time_to_pay_applies_only_to_a_plan_without_its_own() {
        var own = plan(5).orPayableWithin(Duration.ofHours(2));

        assertThat(own.orPayableWithin(Duration.ofHours(9)).paymentWindow()).hasHours(2);
    }
}
