package com.winemall.order.orders.core.placement;

import com.winemall.contracts.DeliveryRate;
import com.winemall.contracts.order.PurchaseVat;
import com.winemall.order.orders.core.billing.AmountOwed;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The merchant's settings under which an order was placed. Later changes do not apply to it.
///
/// @param delivery the rate of the order's zone. An order without an address has that of the shop's
///   own country, because the customer may choose delivery later.
/// @param vatPercent the tax that the prices include; null if the merchant had named no rate
/// @param withdrawalDays for how many days the customer can return the wine
public record Conditions(
        DeliveryRate delivery, @Nullable BigDecimal vatPercent, int withdrawalDays) {

    public Conditions with(DeliveryRate rate) {
        return new Conditions(rate, vatPercent, withdrawalDays);
    }

    /// Returns the agreed rate in the order's own zone, and today's rate in any other.
    public DeliveryRate rateInZoneOf(DeliveryRate today) {
        return Objects.equals(today.zone(), delivery.zone()) ? delivery : today;
    }

    public @Nullable PurchaseVat vatIn(long total) {
        return vatPercent == null
                ? null
                : new PurchaseVat(vatPercent, AmountOwed.vatIn(total, vatPercent));
    }
}
