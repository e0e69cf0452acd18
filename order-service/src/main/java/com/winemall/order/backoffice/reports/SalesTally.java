package com.winemall.order.backoffice.reports;

import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.backoffice.reports.BookingSums.OfCustomer;
import com.winemall.order.backoffice.reports.BookingSums.OfWine;
import com.winemall.order.backoffice.statement.AmountBreakdown.NoWine;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The sums of bookings by wine, by customer, by sale, by payment method and by day. Without a
/// limit, each of these has the same total.
final class SalesTally {

    final List<LocalDate> days;
    final List<OfWine> bestWines;
    final List<OfCustomer> bestCustomers;
    final Map<NoWine, SalesFigures> withoutWine = new EnumMap<>(NoWine.class);
    final Map<SaleId, SalesFigures> bySale = new LinkedHashMap<>();
    final Map<PaymentMethod, SalesFigures> byMethod = new EnumMap<>(PaymentMethod.class);
    final Map<LocalDate, SalesFigures> byDay = new HashMap<>();
    SalesFigures outsideSales = SalesFigures.ZERO;
    SalesFigures total = SalesFigures.ZERO;

    /// @param zone the time zone that defines day boundaries
    /// @param limit the most wines, and the most customers
    SalesTally(BookingSums sums, ZoneId zone, int limit) {
        days = days(sums, zone);
        bestWines = sums.bestWines(limit);
        bestCustomers = sums.bestCustomers(limit);
        sums.withoutWine().forEach(it -> withoutWine.put(it.noWine(), it.figures()));
        for (var row :
                sums.byDay(days.stream().map(it -> it.atStartOfDay(zone).toInstant()).toList())) {
            add(days.get(row.day()), row.method(), row.saleId(), row.figures());
        }
        // A row disappears if a correction has reversed all of it.
        bySale.values().removeIf(SalesFigures.ZERO::equals);
        byMethod.values().removeIf(SalesFigures.ZERO::equals);
    }

    /// Without a period, these are the days from the first booking to the last.
    private static List<LocalDate> days(BookingSums sums, ZoneId zone) {
        var start = sums.days().start();
        var end = sums.days().end();
        var span =
                start == null || end == null
                        ? sums.span()
                        : new BookingSums.Span(start, end.minusNanos(1));
        return span.first() == null || span.last() == null
                ? List.of()
                : LocalDate.ofInstant(span.first(), zone)
                        .datesUntil(LocalDate.ofInstant(span.last(), zone).plusDays(1))
                        .toList();
    }

    private void add(
            LocalDate day, PaymentMethod method, @Nullable SaleId sale, SalesFigures figures) {
        total = total.plus(figures);
        byDay.merge(day, figures, SalesFigures::plus);
        byMethod.merge(method, figures, SalesFigures::plus);
        if (sale == null) {
            outsideSales = outsideSales.plus(figures);
        } else {
            bySale.merge(sale, figures, SalesFigures::plus);
        }
    }
}
