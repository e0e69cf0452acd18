package com.winemall.simulation;

import com.winemall.order.orders.core.fulfilment.ClosedDays.Period;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The passing of time in a [History], the holidays that the merchant plans, and the shop's stops.
final class CalendarActions {

    static final List<Action> ALL =
            List.of(
                    new Action("let days pass", 6, CalendarActions::letDaysPass),
                    new Action("plan a holiday", 2, CalendarActions::planHoliday),
                    new Action("end a holiday", 1, CalendarActions::endHoliday),
                    new Action("stop selling", 2, CalendarActions::stopSelling));

    /// The polling jobs run this often while days pass, and whenever a holiday begins or ends.
    private static final Duration TICK = Duration.ofHours(12);

    private CalendarActions() {}

    private static void letDaysPass(ActionContext context) {
        var shop = context.shop();
        int days = context.oneOf(List.of(1, 1, 2, 3, 5, 8, 15));
        context.log(days == 1 ? "A day passes." : days + " days pass.");
        var end = shop.now().plus(Duration.ofDays(days));
        while (shop.now().isBefore(end)) {
            var now = shop.now();
            var next =
                    Stream.concat(
                                    Stream.of(end, now.plus(TICK)),
                                    shop.holidays.stream()
                                            .flatMap(it -> Stream.of(it.from(), it.until())))
                            .filter(now::isBefore)
                            .min(Comparator.naturalOrder())
                            .orElseThrow();
            context.invariants().timePasses(Duration.between(now, next));
            shop.advanceTo(next);
            shop.runJobs();
            context.invariants().checkDeadlines();
        }
    }

    /// The polling jobs go on after a data loss. In an outage nothing runs.
    private static void stopSelling(ActionContext context) {
        var shop = context.shop();
        int hours = context.oneOf(List.of(2, 6, 30, 100));
        boolean isOutage = context.chance(50);
        context.log(
                isOutage
                        ? "The shop is down for %d hours."
                        : "A data loss stops sales for %d hours.",
                hours);
        var timeLeft = context.invariants().timeLeftToAct();
        shop.stop();
        for (int passed = 0; passed < hours; passed += 2) {
            shop.advanceTo(shop.now().plus(Duration.ofHours(2)));
            if (!isOutage) {
                shop.runJobs();
            }
        }
        shop.resume();
        context.invariants().stopEnded(timeLeft);
    }

    /// A new holiday replaces the one that was planned before.
    private static void planHoliday(ActionContext context) {
        int daysAhead = context.oneOf(List.of(0, 0, 1, 3, 10));
        int days = context.oneOf(List.of(2, 5, 10, 21));
        var from = context.shop().now().plus(Duration.ofDays(daysAhead));
        dropHoliday(context.shop());
        context.shop().holidays.add(Period.holiday(from, from.plus(Duration.ofDays(days))));
        context.log(
                "The merchant closes the shop for %d days, from day %d.",
                days, context.shop().day() + daysAhead);
    }

    private static void endHoliday(ActionContext context) {
        if (dropHoliday(context.shop())) {
            context.log("The merchant cancels the rest of the holiday.");
        }
    }

    /// @return false if there is no present or planned holiday
    private static boolean dropHoliday(SimulatedShop shop) {
        if (shop.holidays.isEmpty() || !shop.holidays.getLast().until().isAfter(shop.now())) {
            return false;
        }
        var from = shop.holidays.removeLast().from();
        if (from.isBefore(shop.now())) {
            shop.holidays.add(Period.holiday(from, shop.now()));
        }
        return true;
    }
}
