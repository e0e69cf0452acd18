package com.winemall.order.sales.core.sale;

import static com.winemall.order.sales.core.rules.StoredSale.ID;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.plan;
import static com.winemall.order.sales.core.rules.StoredSale.planned;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.order.sales.core.rules.LockedSale;
import com.winemall.tokens.Grade;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TierScheduleTest {

    private static final Eligibility VIP = new Eligibility(Grade.VIP, Set.of());
    private static final Eligibility STANDARD = new Eligibility(Grade.STANDARD, Set.of());

    @Test
    void the_tier_of_a_group_is_for_its_members_whatever_their_grade() {
        var club = new CustomerGroupId(UUID.randomUUID());
        var later = NOON.plusSeconds(600);
        var tierSchedule =
                inTiers(
                                new Tier(null, NOON, 4, 3, club.value()),
                                new Tier(null, later, null, 1, null))
                        .tierSchedule();
        var inClub = new Eligibility(Grade.STANDARD, Set.of(club));
        var inOtherGroup =
                new Eligibility(Grade.VIP, Set.of(new CustomerGroupId(UUID.randomUUID())));

        assertThat(tierSchedule.opensTo(inClub)).isEqualTo(NOON);
        assertThat(tierSchedule.perCustomer(inClub)).isEqualTo(3);
        assertThat(tierSchedule.opensTo(inOtherGroup)).isEqualTo(later);
        assertThat(tierSchedule.perCustomer(inOtherGroup)).isEqualTo(1);
    }

    @Test
    void a_customer_in_two_tiers_has_the_earlier_opening_and_the_higher_limit() {
        var release =
                inTiers(
                        new Tier(Grade.VIP, NOON, 4, 2, null),
                        new Tier(null, NOON.plusSeconds(600), null, 1, null));

        assertThat(release.tierSchedule().opensTo(VIP)).isEqualTo(NOON);
        assertThat(release.tierSchedule().opensTo(STANDARD)).isEqualTo(NOON.plusSeconds(600));
        assertThat(release.tierSchedule().perCustomer(VIP)).isEqualTo(2);
        assertThat(release.tierSchedule().perCustomer(STANDARD)).isEqualTo(1);
        assertThat(release.tierSchedule().of(VIP).perPerson()).isEqualTo(2);
        assertThat(release.tierSchedule().perCustomerMax()).isEqualTo(2);
    }

    @Test
    void what_a_tier_leaves_is_for_the_next_ones() {
        var release =
                inTiers(
                        new Tier(Grade.VIP, NOON, 4, null, null),
                        new Tier(null, NOON.plusSeconds(60), 5, null, null),
                        new Tier(null, NOON.plusSeconds(120), null, null, null));

        assertThat(release.tierSchedule().holdbackUnitsAt(NOON)).isEqualTo(6);
        assertThat(release.tierSchedule().holdbackUnitsAt(NOON.plusSeconds(60))).isEqualTo(1);
        assertThat(release.tierSchedule().holdbackUnitsAt(NOON.plusSeconds(120))).isZero();
        assertThat(inTiers().tierSchedule().holdbackUnitsAt(NOON)).isZero();
        assertThat(inTiers().tierSchedule().of(VIP)).isNull();
    }

    @Test
    void an_early_opening_is_for_the_first_tier_only() {
        var stored = planned(SaleKind.RELEASE);
        stored.change(it ->
                it.planning()
                        .replan(
                                plan(
                                        10,
                                        new Tier(Grade.VIP, NOON, 4, 2, null),
                                        new Tier(null, NOON.plusSeconds(600), null, 1, null))));

        var tierSchedule = stored.then(LockedSale::open).sale.tierSchedule();

        assertThat(tierSchedule.opensTo(VIP)).isEqualTo(stored.now);
        assertThat(tierSchedule.opensTo(STANDARD)).isEqualTo(NOON.plusSeconds(600));
    }

    private static Sale inTiers(Tier... tiers) {
        var item = new Sale.Item(ID, 0);
        return Sale.planned(ID, item, SaleKind.RELEASE, plan(10, tiers), Leftover.FOR_SALE, NOON);
    }
}
