package com.winemall.order.settings.forms;

import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.PostalCodeFormat;
import com.winemall.settings.delivery.PostalCodeRange;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.delivery.VatRateChange;
import com.winemall.settings.delivery.ZoneVat;
import com.winemall.settings.sections.DeliveryOffer;
import com.winemall.settings.sections.Vat;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A delivery zone to save.
///
/// @param name the zone name
/// @param countries the ISO 3166-1 alpha-2 codes of the destination countries; empty for all
///   countries
/// @param postalCodes the postal code prefixes (`63`) or ranges (`63000..63644`) within one country
/// @param prices the delivery rates, by ascending parcel size
/// @param freeFrom the free delivery threshold, in minor units of the shop's currency; absent if
///   there is none
/// @param vat the zone's VAT treatment; omit for the shop's rate
record ZoneForm(
        @NotBlank @Size(max = 40) String name,
        @NotNull @Size(max = 250) List<@NotNull String> countries,
        @NotNull @Size(max = 200) List<@NotNull @Size(max = 24) String> postalCodes,
        @NotNull @Size(min = 1, max = 12) List<@NotNull @Valid ZonePriceForm> prices,
        @Nullable @Min(0) @Max(DeliveryOffer.AMOUNT_MAX) Long freeFrom,
        @Nullable @Valid ZoneVatForm vat) {

    /// The delivery rate for one parcel size.
    ///
    /// @param upTo the maximum number of bottles; omit in the last rate for no limit
    /// @param cost the delivery cost, in minor units of the shop's currency
    record ZonePriceForm(
            @Nullable @Min(1) @Max(10_000) Integer upTo,
            @Min(0) @Max(DeliveryOffer.AMOUNT_MAX) long cost) {}

    /// A delivery zone's VAT treatment.
    ///
    /// @param kind whether the zone uses the shop's rate, has its own rate, or is a VAT-exempt
    ///   export
    /// @param percent the VAT rate as a percentage, for `OWN_RATE`; it applies until the first of
    ///   `changes`
    /// @param changes the rates with a start date, for `OWN_RATE`; omit for none
    record ZoneVatForm(
            @NotNull ZoneVat.Kind kind,
            @Nullable
                    @DecimalMin("0")
                    @DecimalMax(Vat.PERCENT_MAX)
                    @Digits(integer = 3, fraction = 2)
                    BigDecimal percent,
            @Nullable @Size(max = VatRateChangeForm.COUNT_MAX)
                    List<@NotNull @Valid VatRateChangeForm> changes) {

        private @Nullable ZoneVat vat(String path) {
            if ((kind == ZoneVat.Kind.OWN_RATE) != (percent != null)) {
                throw ProblemException.invalid(
                        path + "vat.percent", "must be given for OWN_RATE, and only for that");
            }
            if (kind == ZoneVat.Kind.OWN_RATE) {
                return new ZoneVat(kind, percent, ownChanges(path));
            }
            if (changes != null && !changes.isEmpty()) {
                throw ProblemException.invalid(
                        path + "vat.changes", "must be empty except for OWN_RATE");
            }
            return kind == ZoneVat.Kind.SHOP_RATE ? null : new ZoneVat(kind, null);
        }

        private List<VatRateChange> ownChanges(String path) {
            return changes == null
                    ? List.of()
                    : VatRateChangeForm.changes(path + "vat.changes", changes);
        }
    }

    /// @throws ProblemException for a value that the annotations cannot reject
    static List<DeliveryZone> zones(List<ZoneForm> forms) {
        List<DeliveryZone> zones = new ArrayList<>();
        for (var form : forms) {
            var path = "value.zones[" + zones.size() + "].";
            var zone = form.zone(path);
            if (zones.stream().anyMatch(it -> Objects.equals(it.name(), zone.name()))) {
                throw ProblemException.invalid(
                        path + "name", "must differ from those of the other zones");
            }
            zones.add(zone);
        }
        requireNoConflict(zones);
        return List.copyOf(zones);
    }

    private static void requireNoConflict(List<DeliveryZone> zones) {
        var tariff = new Tariff(zones);
        for (var zone : zones.reversed()) {
            var other = tariff.inConflictWith(zone).orElse(null);
            if (other != null) {
                throw ProblemException.invalid(
                        "value.zones[%d].%s"
                                .formatted(
                                        zones.indexOf(zone),
                                        zone.postalCodes().isEmpty() ? "countries" : "postalCodes"),
                        "must not overlap those of the zone %s unless one of them is narrower"
                                .formatted(other.name()));
            }
        }
    }

    private DeliveryZone zone(String path) {
        if (!postalCodes.isEmpty() && countries.size() != 1) {
            throw ProblemException.invalid(
                    path + "countries", "must be one country if the zone has postal codes");
        }
        requireRisingPrices(path + "prices");
        var codes =
                countries.stream()
                        .map(it -> FormValues.requireCountry(path + "countries", it))
                        .distinct()
                        .sorted()
                        .toList();
        var entries =
                postalCodes.stream().map(it -> entry(path + "postalCodes", it)).distinct().toList();
        return new DeliveryZone(
                name.strip(),
                codes,
                entries,
                prices.stream().map(it -> new DeliveryPrice(it.upTo(), it.cost())).toList(),
                freeFrom,
                vat == null ? null : vat.vat(path));
    }

    /// If fewer bottles could cost more, removing one could raise the price of the parcel.
    private void requireRisingPrices(String field) {
        for (int i = 1; i < prices.size(); i++) {
            var smaller = prices.get(i - 1);
            var larger = prices.get(i);
            if (smaller.upTo() == null
                    || (larger.upTo() != null && larger.upTo() <= smaller.upTo())
                    || larger.cost() < smaller.cost()) {
                throw ProblemException.invalid(
                        field,
                        "must each be for more bottles than the one before, and not cost less");
            }
        }
    }

    private String entry(String field, String input) {
        return PostalCodeFormat.of(countries.getFirst())
                .range(input)
                .map(PostalCodeRange::entry)
                .orElseThrow(() ->
                        ProblemException.invalid(
                                field,
                                "must be postal code prefixes such as 63, or ranges such as 63000..63644, which %s is not"
                                        .formatted(input)));
    }
}
