package com.winemall.audit.order;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.pricing.PricedLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A snapshot of an order in order-service. Amounts are in minor units.
///
/// @param placed the order's placement event with the current quantities, some of which may be 0
/// @param hasLeft whether it was shipped or collected
/// @param reason why it has ended; null if it has not
/// @param pricedLines the priced lines; empty until its stock is reserved
/// @param couponDiscount the part of the discount that is the coupon's
/// @param sagaVersion the version of the last outcome that it has applied
/// @param unrecordedRefund the amount that the provider has refunded and the shop has no record of
public record OrderSnapshot(
        OrderPlaced placed,
        boolean hasLeft,
        @Nullable CancelReason reason,
        List<AdjustedLine> unitsLeft,
        List<PricedLine> pricedLines,
        long discount,
        long couponDiscount,
        long sagaVersion,
        KeepOption keepOption,
        long unrecordedRefund) {

    public OrderId id() {
        return placed.orderId();
    }

    /// Returns the sales from whose allotments it draws, by the ID of the wine.
    public Map<UUID, SaleId> sales() {
        Map<UUID, SaleId> sales = new HashMap<>();
        for (var line : placed.lines()) {
            var sale = OrderLine.saleOf(line.productId(), placed.lines(), placed.saleId());
            if (sale != null) {
                sales.put(line.productId().value(), sale);
            }
        }
        return sales;
    }

    public List<OrderLine> writtenOff() {
        return unitsLeft.stream()
                .filter(it -> it.writtenOff() > 0)
                .map(it -> new OrderLine(it.productId(), it.writtenOff()))
                .toList();
    }

    /// What is needed to keep the order as paid, according to the payment provider's records.
    public enum KeepOption {
        NOT_POSSIBLE,
        AS_IT_IS,
        ACCEPT_PAYMENT,
        RECORD_REFUND
    }
}
