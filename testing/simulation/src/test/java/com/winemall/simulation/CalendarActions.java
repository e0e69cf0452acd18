package com.winemall.simulation;

import com.winemall.order.orders.core.fulfilment.ClosedDays.Period;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The passing of time in a [History], and the holidays that the merchant plans.
final class CalendarActions {

    static final List<Action> ALL =
            List.of(
                    new Action("let days pass", 6, CalendarActions::letDaysPass),
                    new Action("plan a holiday", 2, CalendarActions::planHoliday),
                    new Action("end a holiday", 1, CalendarActions::endHoliday));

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

    /// A new holiday replaces the one that was planned before.
    private static void planHoliday(ActionContext context) {
        int daysAhead = context.oneOf(List.of(0, 0, 1, 3, 10));
        int days = context.oneOf(List.of(2, 5, 10, 21));
        var from = context.shop().now().plus(Duration.ofDays(daysAhead));
        dropHoliday(context.shop());
        context.shop().holidays.add(new Period(from, from.plus(Duration.ofDays(days))));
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
            shop.holidays.add(new Period(from, shop.now()));
        }
        return true;
    }
}
