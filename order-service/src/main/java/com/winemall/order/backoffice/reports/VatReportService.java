package com.winemall.order.backoffice.reports;

import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;
import static java.util.Comparator.nullsLast;

import com.winemall.order.backoffice.reports.BookingSums.AtRate;
import com.winemall.order.backoffice.reports.VatReport.CountryShipments;
import com.winemall.order.backoffice.reports.VatReport.ShippedVolume;
import com.winemall.order.backoffice.reports.VatReport.VatAmounts;
import com.winemall.order.backoffice.reports.VatReport.VatAtRate;
import com.winemall.order.backoffice.reports.VatReport.WineShipments;
import com.winemall.order.backoffice.statement.Ledger;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.backoffice.workbooks.StaffWorkbook;
import com.winemall.order.shop.BottleSizeClient;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.export.DateRange;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/// Adds up the bookings of some days by country and rate, and the bottles that were shipped on the
/// same days by country.
@Component
class VatReportService {

    /// It also takes 5.5 and 5.50 for the same rate, which `equals` would not.
    private static final Comparator<VatAtRate> BY_COUNTRY_AND_RATE =
            comparing(VatAtRate::country)
                    .thenComparing(VatAtRate::export)
                    .thenComparing(VatAtRate::vatPercent, nullsLast(naturalOrder()));

    private final BookingFiguresRepository figures;
    private final MoneyMovementRepository movements;
    private final ShippedBottleRepository shipped;
    private final BottleSizeClient sizes;
    private final CurrentSettings settings;

    VatReportService(
            BookingFiguresRepository figures,
            MoneyMovementRepository movements,
            ShippedBottleRepository shipped,
            BottleSizeClient sizes,
            CurrentSettings settings) {
        this.figures = figures;
        this.movements = movements;
        this.shipped = shipped;
        this.sizes = sizes;
        this.settings = settings;
    }

    VatReport of(LocalDate from, LocalDate until, DateRange days) {
        return report(from, until, days, figures.read(days, null, BookingSums::byRate));
    }

    /// Returns the report with the bookings that it adds up.
    VatSheets sheets(LocalDate from, LocalDate until, DateRange days, StaffWorkbook file) {
        record Read(List<AtRate> rates, List<Ledger.Key> keys) {}
        var read = figures.read(days, null, sums -> new Read(sums.byRate(), sums.keys()));
        return new VatSheets(
                report(from, until, days, read.rates()), movements.ledger(read.keys()), file);
    }

    private VatReport report(LocalDate from, LocalDate until, DateRange days, List<AtRate> booked) {
        var shopCountry = settings.get().law().country();
        var rates = rates(booked, shopCountry);
        var wines = wines(days, shopCountry);
        return new VatReport(
                from,
                until,
                rates.stream().map(VatAtRate::amounts).reduce(VatAmounts.ZERO, VatAmounts::plus),
                rates,
                byCountry(wines),
                wines);
    }

    private static List<VatAtRate> rates(List<AtRate> booked, String shopCountry) {
        Map<VatAtRate, VatAmounts> sums = new TreeMap<>(BY_COUNTRY_AND_RATE);
        for (var atRate : booked) {
            var row = rowOf(atRate, shopCountry);
            sums.merge(row, row.amounts(), VatAmounts::plus);
        }
        sums.values().removeIf(VatAmounts.ZERO::equals);
        return sums.entrySet().stream()
                .map(it ->
                        new VatAtRate(
                                it.getKey().country(),
                                it.getKey().vatPercent(),
                                it.getKey().export(),
                                it.getValue()))
                .toList();
    }

    private static VatAtRate rowOf(AtRate booked, String shopCountry) {
        var figures = booked.figures();
        return new VatAtRate(
                Objects.requireNonNullElse(booked.zoneCountry(), shopCountry),
                booked.vatPercent(),
                booked.isExport(),
                new VatAmounts(figures.net(), figures.vat(), figures.gross()));
    }

    private List<WineShipments> wines(DateRange days, String shopCountry) {
        var rows = shipped.on(days, shopCountry);
        var bottleMl = sizes.of(rows.stream().map(ShippedBottleRepository.Row::wine).toList());
        return rows.stream()
                .map(it ->
                        new WineShipments(
                                it.country(),
                                it.wine(),
                                it.title(),
                                ShippedVolume.of(it.sent(), bottleMl.get(it.wine())),
                                ShippedVolume.of(it.refunded(), bottleMl.get(it.wine()))))
                .toList();
    }

    private static List<CountryShipments> byCountry(List<WineShipments> wines) {
        Map<String, CountryShipments> sums = new TreeMap<>();
        for (var wine : wines) {
            sums.merge(
                    wine.country(),
                    new CountryShipments(wine.country(), wine.sent(), wine.refunded()),
                    (sum, more) ->
                            new CountryShipments(
                                    sum.country(),
                                    sum.sent().plus(more.sent()),
                                    sum.refunded().plus(more.refunded())));
        }
        return List.copyOf(sums.values());
    }
}
