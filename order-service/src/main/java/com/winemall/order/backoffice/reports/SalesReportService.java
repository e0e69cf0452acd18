package com.winemall.order.backoffice.reports;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.SaleId;
import com.winemall.order.backoffice.reports.SalesReport.CustomerSales;
import com.winemall.order.backoffice.reports.SalesReport.DaySales;
import com.winemall.order.backoffice.reports.SalesReport.PaymentMethodSales;
import com.winemall.order.backoffice.reports.SalesReport.ReportCounts;
import com.winemall.order.backoffice.reports.SalesReport.ReportedSale;
import com.winemall.order.backoffice.reports.SalesReport.SaleEarnings;
import com.winemall.order.backoffice.reports.SalesReport.WineSales;
import com.winemall.order.backoffice.statement.AmountBreakdown;
import com.winemall.order.backoffice.statement.Ledger;
import com.winemall.order.backoffice.workbooks.LookupCache;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Makes the report of a [Ledger], and gives its rows their names.
@Component
class SalesReportService {

    private final JdbcClient jdbc;
    private final CurrentSettings settings;

    SalesReportService(JdbcClient jdbc, CurrentSettings settings) {
        this.jdbc = jdbc;
        this.settings = settings;
    }

    Optional<ReportedSale> sale(SaleId id) {
        return Optional.ofNullable(sales(List.of(id)).get(id));
    }

    /// @param limit the most rows of each list
    SalesReport of(Scope scope, LookupCache lookupCache, int limit) {
        var tally = new SalesTally(settings.get().zone());
        scope.ledger().batches().forEach(batch -> batch.forEach(tally::add));
        var from =
                scope.from() != null || tally.byDay.isEmpty()
                        ? scope.from()
                        : tally.byDay.firstKey();
        var until =
                scope.until() != null || tally.byDay.isEmpty()
                        ? scope.until()
                        : tally.byDay.lastKey();
        return new SalesReport(
                from,
                until,
                scope.sale(),
                tally.total,
                wines(tally, lookupCache, limit),
                tally.withoutWine.getOrDefault(AmountBreakdown.NoWine.DELIVERY, SalesFigures.ZERO),
                tally.withoutWine.getOrDefault(AmountBreakdown.NoWine.OTHER, SalesFigures.ZERO),
                customers(tally, lookupCache, limit),
                earnings(tally, limit),
                tally.outsideSales,
                best(tally.byMethod, tally.byMethod.size()).stream()
                        .map(it -> new PaymentMethodSales(it.getKey(), it.getValue()))
                        .toList(),
                from == null || until == null ? List.of() : days(tally, from, until),
                new ReportCounts(
                        tally.byWine.size(), tally.byCustomer.size(), tally.bySale.size()));
    }

    private static List<WineSales> wines(SalesTally tally, LookupCache lookupCache, int limit) {
        var best = best(tally.byWine, limit);
        lookupCache.lookUpSkus(best.stream().map(Map.Entry::getKey));
        return best.stream()
                .map(it -> {
                    var title = Objects.requireNonNull(tally.titles.get(it.getKey()));
                    return new WineSales(
                            it.getKey(),
                            title.en(),
                            title.ko(),
                            title,
                            lookupCache.sku(it.getKey()),
                            it.getValue());
                })
                .toList();
    }

    private static List<CustomerSales> customers(
            SalesTally tally, LookupCache lookupCache, int limit) {
        var best = best(tally.byCustomer, limit);
        lookupCache.lookUpBuyers(best.stream().map(Map.Entry::getKey));
        return best.stream()
                .map(it ->
                        new CustomerSales(
                                it.getKey(),
                                lookupCache.name(it.getKey()),
                                lookupCache.email(it.getKey()),
                                it.getValue()))
                .toList();
    }

    private List<SaleEarnings> earnings(SalesTally tally, int limit) {
        var best = best(tally.bySale, limit);
        var sales = sales(best.stream().map(Map.Entry::getKey).toList());
        return best.stream()
                .map(it ->
                        new SaleEarnings(
                                Objects.requireNonNull(sales.get(it.getKey())), it.getValue()))
                .toList();
    }

    private List<DaySales> days(SalesTally tally, LocalDate from, LocalDate until) {
        var zone = settings.get().zone();
        return from.datesUntil(until.plusDays(1))
                .map(day ->
                        new DaySales(
                                day,
                                day.atStartOfDay(zone).toInstant(),
                                tally.byDay.getOrDefault(day, SalesFigures.ZERO)))
                .toList();
    }

    private static <K> List<Map.Entry<K, SalesFigures>> best(Map<K, SalesFigures> rows, int limit) {
        return rows.entrySet().stream()
                .sorted(Comparator.comparingLong(it -> -it.getValue().gross()))
                .limit(limit)
                .toList();
    }

    private Map<SaleId, ReportedSale> sales(List<SaleId> ids) {
        return jdbc
                .sql(
                        "select id as sale_id, name, kind = 'ALLOCATION' as allocation from sale where id = offer_id and id = any(:ids::uuid[])")
                .param("ids", texts(ids, SaleId::value))
                .query(RecordMapper.of(ReportedSale.class))
                .list()
                .stream()
                .collect(Collectors.toMap(ReportedSale::saleId, it -> it));
    }

    /// The scope of a report. The days are both given or both null.
    record Scope(
            @Nullable LocalDate from,
            @Nullable LocalDate until,
            @Nullable ReportedSale sale,
            Ledger ledger) {

        static Scope wholeSale(ReportedSale sale, Ledger ledger) {
            return new Scope(null, null, sale, ledger);
        }
    }
}
