package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.order.PurchaseVat;
import com.winemall.contracts.pricing.DeliveryRate;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The merchant's settings under which an order was placed. Later changes do not apply to it,
/// except that its VAT is fixed only by its payment (ADR 104).
///
/// @param delivery the rate of the order's zone. An order without an address has that of the shop's
///   own country, because the customer may choose delivery later.
/// @param vat the destination's VAT rate, or the shop's own for an order without an address
/// @param withdrawalDays the return window, in days
@RecordBuilder
public record Conditions(DeliveryRate delivery, VatRate vat, int withdrawalDays)
        implements ConditionsBuilder.With {

    /// Returns null if the merchant had named no rate.
    public @Nullable BigDecimal vatPercent() {
        return vat.percent();
    }

    /// Returns the agreed rate in the order's own zone, and today's rate in any other.
    public DeliveryRate rateInZoneOf(DeliveryRate today) {
        return Objects.equals(today.zone(), delivery.zone()) ? delivery : today;
    }

    public @Nullable PurchaseVat vatIn(long total) {
        var percent = vat.percent();
        return percent == null
                ? null
                : new PurchaseVat(
                        percent,
                        PurchaseVat.includedIn(total, percent),
                        vat.isExport() ? true : null);
    }
}
