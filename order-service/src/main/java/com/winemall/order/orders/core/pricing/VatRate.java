package com.winemall.order.orders.core.pricing;

import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.sections.Vat;
import java.math.BigDecimal;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/// The VAT that the prices of an order include (ADR 104).
///
/// @param zone the name of the zone whose rate it is; null for the shop's own rate
/// @param percent the rate as a percentage of the net price; null if the merchant had set none, and
///   0 for an export
public record VatRate(@Nullable String zone, @Nullable BigDecimal percent, boolean isExport) {

    /// @param day the day of the payment, in the shop's time zone
    public static VatRate ofShop(Vat shop, LocalDate day) {
        return new VatRate(null, shop.percentOn(day), false);
    }

    /// @param zone the delivery zone; null if the shop does not deliver to the destination
    /// @param isInVatArea whether the destination is inside the shop's VAT area, where nothing is
    ///   an export (ADR 104)
    /// @param day the day of the payment, in the shop's time zone
    public static VatRate in(
            @Nullable DeliveryZone zone, boolean isInVatArea, Vat shop, LocalDate day) {
        var ofShop = ofShop(shop, day);
        if (zone == null || zone.vat() == null) {
            return ofShop;
        }
        return switch (zone.vat().kind()) {
            case SHOP_RATE -> ofShop;
            case OWN_RATE -> new VatRate(zone.name(), zone.vat().percentOn(day), false);
            case EXPORT -> isInVatArea ? ofShop : new VatRate(zone.name(), BigDecimal.ZERO, true);
        };
    }

    /// Returns whether this is the VAT of a zone, and not the shop's own.
    public boolean hasZone() {
        return zone != null;
    }

    /// Returns whether both have the same rate, whichever zones they come from.
    public boolean taxesLike(VatRate other) {
        if (percent == null || other.percent == null) {
            return percent == null && other.percent == null;
        }
        return isExport == other.isExport && percent.compareTo(other.percent) == 0;
    }
}
