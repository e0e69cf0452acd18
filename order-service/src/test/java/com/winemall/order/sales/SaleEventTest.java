package com.winemall.order.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.EventId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.tokens.Grade;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SaleEventTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final EventTimes TIMES =
            new EventTimes(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(8),
                    Duration.ofSeconds(1));
    private static final EventPlan PLAN =
            new EventPlan(
                    "Noon",
                    new ProductId(new UUID(0, 7)),
                    10,
                    9_000L,
                    NOON,
                    NOON.plus(Duration.ofHours(1)),
                    1,
                    false,
                    null,
                    List.of(),
                    null,
                    Safeguards.NONE);

    private final SaleEvent planned =
            SaleEvent.scheduled(
                    new EventId(new UUID(0, 1)), PLAN, TIMES, NOON.minus(Duration.ofDays(1)));

    @Test
    void a_planned_event_repeats_its_earmark_until_it_has_all_units() {
        var now = planned.createdAt();
        var some = planned.earmarked(4, TIMES, now);

        assertThat(planned.dueAt()).isEqualTo(now.plusSeconds(5));
        assertThat(planned.earmarking(TIMES, now).command()).isEqualTo(planned.command());
        assertThat(some.missing()).isEqualTo(6);
        assertThat(some.dueAt()).isEqualTo(now.plusSeconds(30));
        assertThat(some.earmarked(10, TIMES, now).earmarked(4, TIMES, now).missing()).isZero();
        var answer = new StockEarmarked(planned.earmarkStock().commandId(), planned.id(), 10);
        assertThat(some.awaits(answer)).isTrue();
        assertThat(some.replanned(PLAN, TIMES, now).awaits(answer)).isFalse();
    }

    @Test
    void an_event_requests_its_units_shortly_before_it_opens() {
        var asking = planned.allotting(TIMES, before(5));

        assertThat(planned.earmarked(10, TIMES, before(60)).dueAt()).isEqualTo(before(5));
        assertThat(asking.allotStock())
                .isEqualTo(
                        new AllotStock(
                                asking.allotStock().commandId(),
                                planned.id(),
                                PLAN.productId(),
                                10,
                                9_000L));
        assertThat(asking.allotted(9_000).opensAt()).isEqualTo(NOON);
    }

    @Test
    void a_repeated_request_has_the_same_id_and_a_retry_a_new_one() {
        var first = planned.allotting(TIMES, before(5));
        var again = first.postponed(TIMES.answerTimeout(), NOON);
        var next = first.notAllotted(4, TIMES, NOON).allotting(TIMES, after(30));

        assertThat(again.allotStock()).isEqualTo(first.allotStock());
        assertThat(next.allotStock().commandId()).isNotEqualTo(first.allotStock().commandId());
        assertThat(next.awaits(rejected(first))).isFalse();
        assertThat(next.awaits(rejected(next))).isTrue();
    }

    @Test
    void an_early_opening_without_enough_stock_returns_to_the_plan() {
        var early = before(3_600);
        var opening = planned.openingNow(early).allotting(TIMES, early);

        assertThat(opening.allotted(9_000).opensAt()).isEqualTo(early);
        var refused = opening.notAllotted(4, TIMES, early);
        assertThat(refused.opensAt()).isEqualTo(NOON);
        assertThat(refused.available()).isEqualTo(4);
        assertThat(refused.dueAt()).isEqualTo(early.plusSeconds(30));
    }

    @Test
    void a_refused_event_retries_until_its_end() {
        var refused = planned.allotting(TIMES, before(5)).notAllotted(4, TIMES, before(5));
        var late = planned.allotting(TIMES, after(3_590)).notAllotted(4, TIMES, after(3_590));

        assertThat(refused.dueAt()).isEqualTo(after(25));
        assertThat(late.dueAt()).isEqualTo(PLAN.endsAt());
    }

    @Test
    void an_event_closed_during_its_request_returns_the_units() {
        var asking = planned.allotting(TIMES, before(5));
        var closing = asking.closed(TIMES, NOON);

        assertThat(planned.closed(TIMES, NOON).status()).isEqualTo(EventStatus.RETURNING);
        assertThat(closing.status()).isEqualTo(EventStatus.RETURNING);
        assertThat(closing.awaits(allotted(asking))).isFalse();
        assertThat(closing.awaits(returned(closing))).isTrue();
        assertThat(closing.returned().status()).isEqualTo(EventStatus.CLOSED);
    }

    @Test
    void an_open_event_that_closes_waits_for_its_admissions() {
        var open = planned.allotting(TIMES, before(5)).allotted(9_000);

        var closing = open.closed(TIMES, after(60));

        assertThat(closing.status()).isEqualTo(EventStatus.CLOSING);
        assertThat(closing.closed(TIMES, after(61))).isEqualTo(closing);
        assertThat(closing.settled(after(62)).status()).isEqualTo(EventStatus.SETTLED);
        assertThat(open.settled(after(62)).status()).isEqualTo(EventStatus.SETTLED);
        assertThat(
                        closing.settled(after(62))
                                .returning(TIMES, after(63))
                                .settled(after(64))
                                .status())
                .isEqualTo(EventStatus.RETURNING);
    }

    @Test
    void a_customer_in_two_tiers_has_the_earlier_opening_and_the_higher_limit() {
        var event = inTiers(tier(Grade.VIP, NOON, 4, 2), tier(null, after(600), null, 1));

        assertThat(event.waves().opensTo(Grade.VIP)).isEqualTo(NOON);
        assertThat(event.waves().opensTo(Grade.STANDARD)).isEqualTo(after(600));
        assertThat(event.waves().perCustomer(Grade.VIP)).isEqualTo(2);
        assertThat(event.waves().perCustomer(Grade.STANDARD)).isEqualTo(1);
        assertThat(event.waves().perCustomerMax()).isEqualTo(2);
        assertThat(event.openingNow(before(60)).waves().opensTo(Grade.VIP)).isEqualTo(before(60));
        assertThat(event.openingNow(before(60)).waves().opensTo(Grade.STANDARD))
                .isEqualTo(after(600));
    }

    @Test
    void what_a_tier_leaves_is_for_the_next_ones() {
        var event =
                inTiers(
                        tier(Grade.VIP, NOON, 4, null),
                        tier(null, after(60), 5, null),
                        tier(null, after(120), null, null));

        assertThat(event.waves().keptAt(NOON)).isEqualTo(6);
        assertThat(event.waves().keptAt(after(60))).isEqualTo(1);
        assertThat(event.waves().keptAt(after(120))).isZero();
        assertThat(planned.waves().keptAt(NOON)).isZero();
        assertThat(planned.waves().of(Grade.VIP)).isNull();
    }

    private SaleEvent inTiers(Tier... tiers) {
        var plan =
                new EventPlan(
                        PLAN.name(),
                        PLAN.productId(),
                        PLAN.quantity(),
                        PLAN.price(),
                        PLAN.startsAt(),
                        PLAN.endsAt(),
                        PLAN.perCustomer(),
                        PLAN.waitingLine(),
                        PLAN.arrivalsPerSecond(),
                        List.of(tiers),
                        null,
                        Safeguards.NONE);
        return planned.replanned(plan, TIMES, planned.createdAt());
    }

    private static Tier tier(
            @Nullable Grade grade,
            Instant opensAt,
            @Nullable Integer quantity,
            @Nullable Integer perCustomer) {
        return new Tier(grade, opensAt, quantity, perCustomer);
    }

    @Test
    void units_that_the_event_did_not_request_are_refused() {
        assertThatThrownBy(() -> planned.allotted(9_000))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("SCHEDULED");
    }

    private static AllotmentRejected rejected(SaleEvent event) {
        return new AllotmentRejected(event.allotStock().commandId(), event.id(), 10, 4);
    }

    private static StockAllotted allotted(SaleEvent event) {
        return new StockAllotted(event.allotStock().commandId(), event.id(), 10, 9_000);
    }

    private static AllotmentReturned returned(SaleEvent event) {
        return new AllotmentReturned(event.returnAllotment().commandId(), event.id(), 10);
    }

    private static Instant before(long seconds) {
        return NOON.minusSeconds(seconds);
    }

    private static Instant after(long seconds) {
        return NOON.plusSeconds(seconds);
    }
}
