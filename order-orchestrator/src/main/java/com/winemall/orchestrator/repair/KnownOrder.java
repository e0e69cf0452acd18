package com.winemall.orchestrator.repair;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReducedLine;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An order as order-service has it. Amounts are in minor units.
///
/// @param placed has the present quantities, of which some may be 0
/// @param reason why it has ended; null if it has not
/// @param sagaVersion of the last outcome that it has applied
/// @param unrecordedRefund what the provider has refunded and the shop has no record of
record KnownOrder(
        OrderPlaced placed,
        String status,
        @Nullable CancelReason reason,
        List<Line> lines,
        long discount,
        long sagaVersion,
        Keeping keeping,
        long unrecordedRefund) {

    OrderId id() {
        return placed.orderId();
    }

    boolean hasLeft() {
        return Set.of("SHIPPING", "DELIVERED", "COLLECTED").contains(status);
    }

    /// Returns the part of the discount that is the coupon's.
    long couponDiscount() {
        return lines.stream().mapToLong(it -> it.discount() - it.goodwill()).sum();
    }

    List<ReducedLine> unitsLeft() {
        return lines.stream()
                .map(it -> new ReducedLine(it.productId(), it.quantity(), it.writtenOff()))
                .toList();
    }

    List<OrderLine> writtenOff() {
        return lines.stream()
                .filter(it -> it.writtenOff() > 0)
                .map(it -> new OrderLine(it.productId(), it.writtenOff()))
                .toList();
    }

    /// Call it only for an order that has got its prices.
    List<PricedLine> pricedLines() {
        return lines.stream()
                .map(it ->
                        new PricedLine(
                                it.productId(),
                                Objects.requireNonNull(it.name()),
                                it.unitPrice(),
                                it.quantity(),
                                it.nameKo(),
                                it.packSize()))
                .toList();
    }

    /// @param goodwill the part of the discount that staff have refunded as an amount
    record Line(
            ProductId productId,
            @Nullable String name,
            @Nullable String nameKo,
            long unitPrice,
            int quantity,
            int writtenOff,
            @Nullable Integer packSize,
            long discount,
            long goodwill) {}

    /// What it takes to go on with it as a paid order, judged by the provider's record of its
    /// money.
    enum Keeping {
        NOT_POSSIBLE,
        AS_IT_IS,
        ACCEPT_PAYMENT,
        RECORD_REFUND
    }
}
