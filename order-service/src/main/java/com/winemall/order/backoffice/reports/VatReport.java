package com.winemall.order.backoffice.reports;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a return of VAT and a declaration of excise duty need. Money counts on the day that it
/// moved, as in the statement, and wine on the day that it was shipped. The lists are sorted by the
/// code of the country. A pick-up, and an order without an address, count for the shop's country.
/// So does the money of a parcel abroad that has the shop's own rate.
///
/// @param total of all `rates`, which is also the statement's total
/// @param wines the rows that `shipments` add up, for the workbook
record VatReport(
        LocalDate from,
        LocalDate until,
        VatAmounts total,
        List<VatAtRate> rates,
        List<CountryShipments> shipments,
        @JsonIgnore List<WineShipments> wines) {

    /// All three are in minor units.
    record VatAmounts(long net, long vat, long gross) {

        static final VatAmounts ZERO = new VatAmounts(0, 0, 0);

        VatAmounts plus(VatAmounts other) {
            return new VatAmounts(net + other.net, vat + other.vat, gross + other.gross);
        }
    }

    /// @param vatPercent absent for the orders for which the merchant had named no rate
    /// @param export whether the orders are free of VAT as exports
    record VatAtRate(
            String country, @Nullable BigDecimal vatPercent, boolean export, VatAmounts amounts) {}

    record CountryShipments(String country, ShippedVolume sent, ShippedVolume refunded) {}

    record WineShipments(
            String country,
            ProductId productId,
            LocalizedText title,
            ShippedVolume sent,
            ShippedVolume refunded) {}

    /// @param bottles with a case counted by its pack size
    /// @param bottlesWithoutSize those of them that `litres` lacks, because the catalogue does not
    ///   have their wine
    record ShippedVolume(long bottles, BigDecimal litres, long bottlesWithoutSize) {

        static ShippedVolume of(long bottles, @Nullable Integer bottleMl) {
            return bottleMl == null
                    ? new ShippedVolume(bottles, BigDecimal.valueOf(0, 3), bottles)
                    : new ShippedVolume(bottles, BigDecimal.valueOf(bottles * bottleMl, 3), 0);
        }

        ShippedVolume plus(ShippedVolume other) {
            return new ShippedVolume(
                    bottles + other.bottles,
                    litres.add(other.litres),
                    bottlesWithoutSize + other.bottlesWithoutSize);
        }
    }
}
