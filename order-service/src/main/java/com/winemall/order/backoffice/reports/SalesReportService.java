package com.winemall.order.backoffice.reports;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.SaleId;
import com.winemall.order.backoffice.reports.BookingSums.OfCustomer;
import com.winemall.order.backoffice.reports.BookingSums.OfWine;
import com.winemall.order.backoffice.reports.SalesReport.CustomerSales;
import com.winemall.order.backoffice.reports.SalesReport.DaySales;
import com.winemall.order.backoffice.reports.SalesReport.PaymentMethodSales;
import com.winemall.order.backoffice.reports.SalesReport.ReportCounts;
import com.winemall.order.backoffice.reports.SalesReport.ReportedSale;
import com.winemall.order.backoffice.reports.SalesReport.SaleEarnings;
import com.winemall.order.backoffice.reports.SalesReport.WineSales;
import com.winemall.order.backoffice.statement.AmountBreakdown;
import com.winemall.order.backoffice.statement.Ledger;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.backoffice.workbooks.LookupCache;
import com.winemall.order.backoffice.workbooks.StaffWorkbook;
import com.winemall.spreadsheets.export.DateRange;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Makes the report from the sums of bookings, and gives its rows their names.
@Component
class SalesReportService {

    private final JdbcClient jdbc;
    private final BookingFiguresRepository figures;
    private final MoneyMovementRepository movements;

    SalesReportService(
            JdbcClient jdbc, BookingFiguresRepository figures, MoneyMovementRepository movements) {
        this.jdbc = jdbc;
        this.figures = figures;
        this.movements = movements;
    }

    Optional<ReportedSale> sale(SaleId id) {
        return Optional.ofNullable(sales(List.of(id)).get(id));
    }

    /// @param limit the most rows of each list
    SalesReport of(Scope scope, LookupCache lookupCache, int limit) {
        var tally =
                figures.read(
                        scope.days(),
                        scope.saleId(),
                        sums -> new SalesTally(sums, scope.zone(), limit));
        return report(scope, tally, lookupCache, limit);
    }

    /// Returns all rows, with the bookings that they add up.
    SalesSheets sheets(Scope scope, StaffWorkbook file) {
        record Read(SalesTally tally, List<Ledger.Key> keys) {}
        int all = Integer.MAX_VALUE;
        var read =
                figures.read(
                        scope.days(),
                        scope.saleId(),
                        sums -> new Read(new SalesTally(sums, scope.zone(), all), sums.keys()));
        return new SalesSheets(
                report(scope, read.tally(), file.names(), all),
                movements.ledger(read.keys()),
                file);
    }

    private SalesReport report(Scope scope, SalesTally tally, LookupCache lookupCache, int limit) {
        return new SalesReport(
                tally.days.isEmpty() ? null : tally.days.getFirst(),
                tally.days.isEmpty() ? null : tally.days.getLast(),
                scope.sale(),
                tally.total,
                wines(tally.bestWines, lookupCache),
                tally.withoutWine.getOrDefault(AmountBreakdown.NoWine.DELIVERY, SalesFigures.ZERO),
                tally.withoutWine.getOrDefault(AmountBreakdown.NoWine.OTHER, SalesFigures.ZERO),
                customers(tally.bestCustomers, lookupCache),
                earnings(tally, limit),
                tally.outsideSales,
                best(tally.byMethod, tally.byMethod.size()).stream()
                        .map(it -> new PaymentMethodSales(it.getKey(), it.getValue()))
                        .toList(),
                days(tally, scope.zone()),
                new ReportCounts(
                        tally.bestWines.isEmpty() ? 0 : tally.bestWines.getFirst().rows(),
                        tally.bestCustomers.isEmpty() ? 0 : tally.bestCustomers.getFirst().rows(),
                        tally.bySale.size()));
    }

    private static List<WineSales> wines(List<OfWine> best, LookupCache lookupCache) {
        lookupCache.lookUpSkus(best.stream().map(OfWine::productId));
        return best.stream()
                .map(it ->
                        new WineSales(
                                it.productId(),
                                it.title().en(),
                                it.title().ko(),
                                it.title(),
                                lookupCache.sku(it.productId()),
                                it.figures()))
                .toList();
    }

    private static List<CustomerSales> customers(List<OfCustomer> best, LookupCache lookupCache) {
        lookupCache.lookUpBuyers(best.stream().map(OfCustomer::customerId));
        return best.stream()
                .map(it ->
                        new CustomerSales(
                                it.customerId(),
                                lookupCache.name(it.customerId()),
                                lookupCache.email(it.customerId()),
                                it.figures()))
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

    private static List<DaySales> days(SalesTally tally, ZoneId zone) {
        return tally.days.stream()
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

    /// @param days unbounded for all days of the sale
    /// @param zone the time zone that defines day boundaries
    record Scope(DateRange days, ZoneId zone, @Nullable ReportedSale sale) {

        @Nullable SaleId saleId() {
            return sale == null ? null : sale.saleId();
        }
    }
}
