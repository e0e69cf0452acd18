package com.winemall.order.sales.management;

import com.winemall.contracts.SaleId;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.Tier;
import com.winemall.order.shop.Holiday;
import com.winemall.order.shop.HolidayCache;
import com.winemall.order.shop.HolidayGuard;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Keeps the openings and the entry deadline of a release or ballot out of the shop's holiday,
/// whichever of the two is saved last. A closed shop takes no entries, so the sale would end unsold
/// and put its bottles into the catalogue without a limit per customer. An allocation needs no
/// check, because a holiday extends it.
///
/// Call it in the transaction of the change. Both sides lock the holiday, so they cannot overtake
/// each other.
@Component
class SaleHolidayPolicy implements HolidayGuard {

    private static final Problem SALE_DURING_HOLIDAY =
            new Problem("SALE_DURING_HOLIDAY", 409, "A sale would open or end during the holiday");

    private final SaleRepository sales;
    private final HolidayCache holidays;
    private final Clock clock;

    SaleHolidayPolicy(SaleRepository sales, HolidayCache holidays, Clock clock) {
        this.sales = sales;
        this.holidays = holidays;
        this.clock = clock;
    }

    @Override
    public void check(Holiday holiday) {
        var now = clock.instant();
        var conflicts =
                sales.currentReleases().stream()
                        .filter(it -> !it.isOver(now))
                        .filter(it -> timesAhead(it, now).anyMatch(holiday::includes))
                        .map(it -> new Conflict(it.item().offerId(), it.plan().name()))
                        .distinct()
                        .toList();
        if (!conflicts.isEmpty()) {
            throw new ProblemException(
                    SALE_DURING_HOLIDAY,
                    "Move, close or cancel these sales first",
                    Map.of("sales", conflicts));
        }
    }

    /// @throws ProblemException `SALE_DURING_HOLIDAY`
    void checkNew(SaleKind kind, SalePlan plan) {
        var now = clock.instant();
        var opening = plan.startsAt().isAfter(now) ? plan.startsAt() : now;
        requireOpenAt(kind, timesOf(plan, opening));
    }

    /// Checks only the times that change, so that the other terms can always be edited.
    ///
    /// @throws ProblemException `SALE_DURING_HOLIDAY`
    void checkChange(Sale sale, SalePlan next) {
        var before = timesOf(sale.plan(), sale.plan().startsAt()).toList();
        var now = clock.instant();
        requireOpenAt(
                sale.kind(),
                timesOf(next, next.startsAt())
                        .filter(it -> !before.contains(it))
                        .map(it -> it.isAfter(now) ? it : now));
    }

    /// @throws ProblemException `SALE_DURING_HOLIDAY`
    void checkOpeningNow(Sale sale) {
        var now = clock.instant();
        if (!sale.isOpen(now) && !sale.isOver(now)) {
            requireOpenAt(sale.kind(), Stream.of(now));
        }
    }

    private void requireOpenAt(SaleKind kind, Stream<Instant> times) {
        List<Instant> checked = kind == SaleKind.ALLOCATION ? List.of() : times.toList();
        var holiday = checked.isEmpty() ? null : holidays.lockPlanned().orElse(null);
        if (holiday != null && checked.stream().anyMatch(holiday::includes)) {
            throw new ProblemException(
                    SALE_DURING_HOLIDAY,
                    "The shop is closed from %s until %s"
                            .formatted(holiday.from(), holiday.until()),
                    Map.of("from", holiday.from(), "until", holiday.until()));
        }
    }

    private static Stream<Instant> timesAhead(Sale sale, Instant now) {
        return timesOf(sale.plan(), sale.opensAt()).filter(now::isBefore);
    }

    /// Returns when the sale and its later tiers open, and the last instant at which it takes an
    /// entry.
    private static Stream<Instant> timesOf(SalePlan plan, Instant opening) {
        var ballot = plan.ballot();
        var deadline = ballot == null ? plan.endsAt() : ballot.entriesUntil();
        return Stream.concat(
                Stream.of(opening, deadline.minus(1, ChronoUnit.MICROS)),
                plan.tiers().stream().skip(1).map(Tier::opensAt));
    }

    private record Conflict(SaleId id, String name) {}
}
