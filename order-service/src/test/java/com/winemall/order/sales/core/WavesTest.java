package com.winemall.order.sales.core;

import static com.winemall.order.sales.core.StoredSale.ID;
import static com.winemall.order.sales.core.StoredSale.NOON;
import static com.winemall.order.sales.core.StoredSale.plan;
import static com.winemall.order.sales.core.StoredSale.planned;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.tokens.Grade;
import org.junit.jupiter.api.Test;

class WavesTest {

    @Test
    void a_customer_in_two_tiers_has_the_earlier_opening_and_the_higher_limit() {
        var release =
                inTiers(
                        new Tier(Grade.VIP, NOON, 4, 2),
                        new Tier(null, NOON.plusSeconds(600), null, 1));

        assertThat(release.waves().opensTo(Grade.VIP)).isEqualTo(NOON);
        assertThat(release.waves().opensTo(Grade.STANDARD)).isEqualTo(NOON.plusSeconds(600));
        assertThat(release.waves().perCustomer(Grade.VIP)).isEqualTo(2);
        assertThat(release.waves().perCustomer(Grade.STANDARD)).isEqualTo(1);
        assertThat(release.waves().perCustomerMax()).isEqualTo(2);
    }

    @Test
    void what_a_tier_leaves_is_for_the_next_ones() {
        var release =
                inTiers(
                        new Tier(Grade.VIP, NOON, 4, null),
                        new Tier(null, NOON.plusSeconds(60), 5, null),
                        new Tier(null, NOON.plusSeconds(120), null, null));

        assertThat(release.waves().keptAt(NOON)).isEqualTo(6);
        assertThat(release.waves().keptAt(NOON.plusSeconds(60))).isEqualTo(1);
        assertThat(release.waves().keptAt(NOON.plusSeconds(120))).isZero();
        assertThat(inTiers().waves().keptAt(NOON)).isZero();
        assertThat(inTiers().waves().of(Grade.VIP)).isNull();
    }

    @Test
    void an_early_opening_is_for_the_first_tier_only() {
        var stored = planned(SaleKind.RELEASE);
        stored.change(it ->
                it.replan(
                        plan(
                                10,
                                new Tier(Grade.VIP, NOON, 4, 2),
                                new Tier(null, NOON.plusSeconds(600), null, 1))));

        var waves = stored.then(LockedSale::open).sale.waves();

        assertThat(waves.opensTo(Grade.VIP)).isEqualTo(stored.now);
        assertThat(waves.opensTo(Grade.STANDARD)).isEqualTo(NOON.plusSeconds(600));
    }

    private static Sale inTiers(Tier... tiers) {
        return Sale.planned(ID, SaleKind.RELEASE, plan(10, tiers), Leftover.FOR_SALE, NOON);
    }
}
