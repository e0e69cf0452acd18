package com.winemall.order.backoffice.reports;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.backoffice.statement.AmountBreakdown;
import com.winemall.order.backoffice.statement.Booking;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Adds up bookings by wine, by customer, by sale, by payment method and by day. Each of these has
/// the same total.
final class SalesTally {

    private final ZoneId zone;

    SalesFigures total = SalesFigures.ZERO;
    final Map<ProductId, SalesFigures> byWine = new LinkedHashMap<>();
    final Map<AmountBreakdown.NoWine, SalesFigures> withoutWine =
            new EnumMap<>(AmountBreakdown.NoWine.class);
    final Map<CustomerId, SalesFigures> byCustomer = new LinkedHashMap<>();
    final Map<SaleId, SalesFigures> bySale = new LinkedHashMap<>();
    SalesFigures outsideSales = SalesFigures.ZERO;
    final Map<PaymentMethod, SalesFigures> byMethod = new EnumMap<>(PaymentMethod.class);
    final SortedMap<LocalDate, SalesFigures> byDay = new TreeMap<>();

    /// The title of each wine in its latest booking.
    final Map<ProductId, LocalizedText> titles = new HashMap<>();

    /// @param zone the time zone that defines day boundaries
    SalesTally(ZoneId zone) {
        this.zone = zone;
    }

    /// A row disappears if a correction has reversed all of it.
    private static <K> void add(Map<K, SalesFigures> rows, K key, SalesFigures figures) {
        rows.merge(key, figures, SalesFigures::plus);
        rows.remove(key, SalesFigures.ZERO);
    }

    void add(Booking booking) {
        var lines = booking.lines();
        var figures = SalesFigures.of(booking.kind(), lines);
        total = total.plus(figures);
        add(byCustomer, booking.customerId(), figures);
        add(byMethod, booking.method(), figures);
        byDay.merge(LocalDate.ofInstant(booking.at(), zone), figures, SalesFigures::plus);
        if (booking.saleId() == null) {
            outsideSales = outsideSales.plus(figures);
        } else {
            add(bySale, booking.saleId(), figures);
        }
        for (var line : lines) {
            var ofLine = SalesFigures.of(booking.kind(), List.of(line));
            switch (line.subject()) {
                case AmountBreakdown.Wine wine -> {
                    add(byWine, wine.id(), ofLine);
                    titles.put(wine.id(), wine.title());
                }
                case AmountBreakdown.NoWine other ->
                        withoutWine.merge(other, ofLine, SalesFigures::plus);
            }
        }
    }
}
