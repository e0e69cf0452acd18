package com.winemall.order.orders.core.pricing;

import com.winemall.settings.DeliveryZone;
import com.winemall.settings.Vat;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// The VAT that the prices of an order include (ADR 104).
///
/// @param zone the name of the zone whose rate it is; null for the shop's own rate
/// @param percent the rate as a percentage of the net price; null if the merchant had set none, and
///   0 for an export
public record VatRate(@Nullable String zone, @Nullable BigDecimal percent, boolean isExport) {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    /// @param zone the delivery zone; null for a pick-up, or if it is unknown
    public static VatRate in(@Nullable DeliveryZone zone, Vat shop) {
        var ofShop = new VatRate(null, shop.percent(), false);
        if (zone == null || zone.vat() == null) {
            return ofShop;
        }
        return switch (zone.vat().kind()) {
            case SHOP_RATE -> ofShop;
            case OWN_RATE -> new VatRate(zone.name(), zone.vat().percent(), false);
            case EXPORT -> new VatRate(zone.name(), BigDecimal.ZERO, true);
        };
    }

    /// Returns whether this is the VAT of a zone, and not the shop's own.
    public boolean comesFromZone() {
        return zone != null;
    }

    /// Returns whether both have the same rate, whichever zones they come from.
    public boolean taxesLike(VatRate other) {
        if (percent == null || other.percent == null) {
            return percent == null && other.percent == null;
        }
        return isExport == other.isExport && percent.compareTo(other.percent) == 0;
    }

    /// Returns the VAT that a gross amount includes.
    ///
    /// @param percent the VAT rate, as a percentage of the net price; null counts as 0
    public static long vatIn(long gross, @Nullable BigDecimal percent) {
        return percent == null
                ? 0
                : BigDecimal.valueOf(gross)
                        .multiply(percent)
                        .divide(HUNDRED.add(percent), 0, RoundingMode.HALF_UP)
                        .longValueExact();
    }
}
