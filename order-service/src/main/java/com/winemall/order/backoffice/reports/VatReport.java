package com.winemall.order.backoffice.reports;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The figures for a VAT return and an excise declaration, sorted by country code. Amounts count on
/// the transaction date, and volumes on the shipping date. Pick-ups and orders without an address
/// count towards the shop's country, as does revenue from international orders taxed at the shop's
/// rate.
///
/// @param from the first day of the period, in the shop's time zone
/// @param until the last day of the period, in the shop's time zone
/// @param total the total across all rates, which matches the payment statement
/// @param rates the amounts by country and VAT rate
/// @param shipments the shipped volumes by country
/// @param wines the volumes by wine, for the workbook
record VatReport(
        LocalDate from,
        LocalDate until,
        VatAmounts total,
        List<VatAtRate> rates,
        List<CountryShipments> shipments,
        @JsonIgnore List<WineShipments> wines) {

    /// An amount broken down into net and VAT.
    ///
    /// @param net the amount excluding VAT, in minor units of the shop's currency
    /// @param vat the VAT amount, in minor units of the shop's currency
    /// @param gross the amount including VAT, in minor units of the shop's currency
    record VatAmounts(long net, long vat, long gross) {

        static final VatAmounts ZERO = new VatAmounts(0, 0, 0);

        VatAmounts plus(VatAmounts other) {
            return new VatAmounts(net + other.net, vat + other.vat, gross + other.gross);
        }
    }

    /// The revenue for one country and VAT rate.
    ///
    /// @param country the ISO 3166-1 alpha-2 country code
    /// @param vatPercent the VAT rate as a percentage; absent for orders placed without a
    ///   configured rate
    /// @param export whether the orders are VAT-exempt exports
    /// @param amounts the net, VAT and gross amounts
    record VatAtRate(
            String country, @Nullable BigDecimal vatPercent, boolean export, VatAmounts amounts) {}

    /// The volume shipped to one country.
    ///
    /// @param country the ISO 3166-1 alpha-2 country code
    /// @param sent the volume shipped in the period, including replacements
    /// @param refunded the shipped volume that was refunded in the period; not deducted from `sent`
    record CountryShipments(String country, ShippedVolume sent, ShippedVolume refunded) {}

    record WineShipments(
            String country,
            ProductId productId,
            LocalizedText title,
            ShippedVolume sent,
            ShippedVolume refunded) {}

    /// A volume of wine.
    ///
    /// @param bottles the number of bottles, counting each case by its pack size
    /// @param litres the volume in litres
    /// @param bottlesWithoutSize the bottles excluded from `litres` because their wine is not in
    ///   the catalogue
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
