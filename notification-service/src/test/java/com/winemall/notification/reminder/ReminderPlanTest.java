package com.winemall.notification.reminder;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.lookup.SaleContentFactory;
import com.winemall.notification.reminder.ReminderPlan.StoredReminder;
import com.winemall.notification.reminder.ReminderPlan.Subscriber;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.clients.api.order.SaleLookup.Opening;
import com.winemall.starter.clients.api.product.WineLookup;
import com.winemall.tokens.Grade;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReminderPlanTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final SaleId RELEASE = new SaleId(new UUID(1, 1));
    private static final EmailId EMAIL = new EmailId(new UUID(4, 1));
    private static final WineLookup WINE =
            new WineLookup(
                    new ProductId(new UUID(2, 1)),
                    LocalizedText.of("Barolo", null),
                    90_000,
                    1,
                    750,
                    true,
                    5);
    private static final Subscriber KIM = customer(1, Grade.STANDARD);
    private static final Subscriber VIP = customer(2, Grade.VIP);
    private static final List<Subscriber> BOTH = List.of(KIM, VIP);

    @Test
    void each_opening_has_a_peak_from_before_its_lottery_until_after_its_payments() {
        var release =
                release(
                        Duration.ofMinutes(10),
                        new Opening(Grade.VIP, null, NOON, false),
                        forAll(minutes(240)));
        var toPay = Duration.ofMinutes(5);

        assertThat(at(-41, release).peakUntil(toPay)).isEmpty();
        assertThat(at(-40, release).peakUntil(toPay)).contains(minutes(15));
        assertThat(at(14, release).peakUntil(toPay)).contains(minutes(15));
        assertThat(at(15, release).peakUntil(toPay)).isEmpty();
        assertThat(at(200, release).peakUntil(toPay)).contains(minutes(255));
        assertThat(at(0, release).peakUntil(Duration.ofDays(1))).contains(minutes(70));
        assertThat(new ReminderPlan(release, Duration.ofMinutes(12), minutes(-52)).peakUntil(toPay))
                .contains(minutes(15));
    }

    @Test
    void a_reminder_is_due_from_a_quarter_of_an_hour_before_the_opening_until_shortly_after_it() {
        var release = release(forAll(NOON));

        assertThat(toRemind(at(-16, release), BOTH, List.of())).isEmpty();
        assertThat(toRemind(at(-15, release), BOTH, List.of())).isEqualTo(BOTH);
        assertThat(toRemind(at(4, release), BOTH, List.of())).isEqualTo(BOTH);
        assertThat(toRemind(at(5, release), BOTH, List.of())).isEmpty();
    }

    @Test
    void a_lottery_and_a_long_list_of_customers_bring_the_reminders_forward() {
        var release = release(Duration.ofMinutes(10), forAll(NOON));

        var plan = new ReminderPlan(release, Duration.ofMinutes(12), minutes(-37));

        assertThat(toRemind(plan, BOTH, List.of())).isEqualTo(BOTH);
        assertThat(
                        toRemind(
                                new ReminderPlan(release, Duration.ofMinutes(12), minutes(-38)),
                                BOTH,
                                List.of()))
                .isEmpty();
        assertThat(
                        plan.email(
                                        EMAIL,
                                        plan.planned(BOTH, List.of()).getFirst(),
                                        List.of(SaleContentFactory.featuredAt(WINE, 70_000)))
                                .content())
                .isEqualTo(
                        new NoticeEmail.ReleaseReminder(
                                RELEASE,
                                SaleContentFactory.featuredAt(WINE, 70_000),
                                NOON,
                                minutes(-10),
                                null,
                                false,
                                false,
                                true,
                                List.of(),
                                null,
                                null));
    }

    @Test
    void each_customer_is_reminded_once_and_of_the_first_tier_that_admits_them() {
        var release = release(new Opening(Grade.VIP, null, NOON, false), forAll(minutes(60)));
        var early = at(-10, release);

        assertThat(toRemind(early, BOTH, List.of())).containsExactly(VIP);
        assertThat(toRemind(at(50, release), BOTH, List.of(sent(early, VIP, List.of()))))
                .containsExactly(KIM);
    }

    @Test
    void a_tier_of_a_group_reminds_only_its_members() {
        var group = new UUID(5, 1);
        var member =
                new Subscriber(
                        KIM.id(), KIM.since(), Grade.STANDARD, Set.of(group), false, null, null);
        var release = release(new Opening(null, group, NOON, false), forAll(minutes(60)));

        assertThat(toRemind(at(-10, release), List.of(member, VIP), List.of()))
                .containsExactly(member);
    }

    @Test
    void a_vip_who_subscribes_after_the_first_tier_has_opened_is_reminded_of_the_next() {
        var latecomer = new Subscriber(VIP.id(), minutes(1), Grade.VIP, Set.of(), true, null, null);
        var release = release(new Opening(Grade.VIP, null, NOON, false), forAll(minutes(60)));

        assertThat(toRemind(at(2, release), List.of(latecomer), List.of())).isEmpty();
        assertThat(toRemind(at(50, release), List.of(latecomer), List.of()))
                .containsExactly(latecomer);
    }

    @Test
    void a_move_replaces_the_reminders_that_are_still_waiting() {
        var written = List.of(waiting(at(-10, release(forAll(NOON))), KIM));
        var moved = at(-9, release(forAll(minutes(2))));

        assertThat(toDelete(at(-9, release(forAll(NOON))), BOTH, written)).isEmpty();
        assertThat(toDelete(moved, BOTH, written)).containsExactly(EMAIL);
        assertThat(toRemind(moved, List.of(KIM), written)).containsExactly(KIM);
    }

    @Test
    void a_reminder_that_the_customer_has_cancelled_is_deleted() {
        var plan = at(-10, release(forAll(NOON)));

        assertThat(toDelete(plan, List.of(VIP), List.of(waiting(plan, KIM))))
                .containsExactly(EMAIL);
    }

    @Test
    void no_reminder_is_sent_for_a_release_that_cannot_open() {
        var written = List.of(waiting(at(-10, release(forAll(NOON))), KIM));
        var blocked = at(-9, release(new Opening(null, null, NOON, true)));

        assertThat(toRemind(blocked, BOTH, written)).isEmpty();
        assertThat(toDelete(blocked, BOTH, written)).containsExactly(EMAIL);
    }

    @Test
    void a_release_that_is_closed_after_its_first_tier_is_not_cancelled_for_that_tier() {
        var release = release(new Opening(Grade.VIP, null, NOON, false), forAll(minutes(60)));

        assertThat(at(-1, release).isCancelledFor(VIP)).isTrue();
        assertThat(at(30, release).isCancelledFor(VIP)).isFalse();
        assertThat(at(30, release).isCancelledFor(KIM)).isTrue();
    }

    @Test
    void each_change_of_a_time_is_announced_once_and_the_reminder_still_follows() {
        List<StoredReminder> written = new ArrayList<>();
        var later = release(forAll(minutes(120)));

        for (var plan :
                List.of(
                        at(-10, release(forAll(NOON))),
                        at(-9, later),
                        at(-8, release(forAll(NOON))),
                        at(-7, release(Duration.ofMinutes(5), forAll(NOON))),
                        at(-6, release(new Opening(null, null, minutes(120), true))),
                        at(110, later))) {
            assertThat(toRemind(plan, List.of(KIM), written)).containsExactly(KIM);
            written.add(sent(plan, KIM, written));
            assertThat(toRemind(plan, List.of(KIM), written)).isEmpty();
        }
    }

    private static Subscriber customer(int number, Grade grade) {
        return new Subscriber(
                new CustomerId(new UUID(3, number)),
                Instant.EPOCH,
                grade,
                Set.of(),
                true,
                null,
                null);
    }

    private static StoredReminder waiting(ReminderPlan plan, Subscriber customer) {
        return new StoredReminder(
                EMAIL,
                customer.id(),
                plan.planned(List.of(customer), List.of()).getFirst().cause(),
                true,
                false,
                plan.now());
    }

    private static StoredReminder sent(
            ReminderPlan plan, Subscriber customer, List<StoredReminder> before) {
        var email =
                ReminderPlan.toWrite(plan.planned(List.of(customer), before), before).getFirst();
        var id = new EmailId(new UUID(4, before.size()));
        return new StoredReminder(id, customer.id(), email.cause(), false, true, plan.now());
    }

    private static List<Subscriber> toRemind(
            ReminderPlan plan, List<Subscriber> customers, List<StoredReminder> written) {
        return ReminderPlan.toWrite(plan.planned(customers, written), written).stream()
                .map(ReminderPlan.PlannedReminder::customer)
                .toList();
    }

    private static List<EmailId> toDelete(
            ReminderPlan plan, List<Subscriber> customers, List<StoredReminder> written) {
        return ReminderPlan.toDelete(plan.planned(customers, written), written);
    }

    private static ReminderPlan at(int minutes, SaleLookup release) {
        return new ReminderPlan(release, Duration.ZERO, minutes(minutes));
    }

    private static Instant minutes(int afterNoon) {
        return NOON.plus(Duration.ofMinutes(afterNoon));
    }

    private static Opening forAll(Instant at) {
        return new Opening(null, null, at, false);
    }

    private static SaleLookup release(Opening... openings) {
        return release(Duration.ofSeconds(1), openings);
    }

    private static SaleLookup release(Duration lottery, Opening... openings) {
        return new SaleLookup(
                RELEASE,
                true,
                "Noon",
                List.of(new SaleLookup.Item(WINE.id(), 70_000L, null)),
                null,
                List.of(openings),
                minutes(600),
                lottery,
                null,
                false,
                false,
                false,
                null,
                null);
    }
}
