package com.winemall.order.orders.core;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ReducedLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderReduced;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.order.Purchase;
import com.winemall.order.orders.core.PaymentProvider.Dispute;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Creates the events about an order from its state, so a repeated event equals the first.
final class OrderEvents {

    private OrderEvents() {}

    static OrderEvent placed(Order order, OrderSettings settings) {
        var times = settings.times();
        var reservationWindow =
                Objects.requireNonNullElse(order.reservationWindow(), times.reservationWindow());
        var deliveryCost = settings.fulfilment().deliveryCostOf(order.fulfilment());
        return new OrderPlaced(
                order.id(),
                1,
                order.customerId(),
                order.lines().stream().map(OrderEvents::line).toList(),
                order.checkout().couponCode(),
                order.whenOutOfStock(),
                order.eventId(),
                order.origin().isUnattended() ? reservationWindow : times.paymentWindow(),
                reservationWindow,
                order.waitUntil(),
                order.placedAt(),
                deliveryCost,
                deliveryCost == null ? null : settings.fulfilment().deliveryFreeFrom(),
                settings.zone().getId());
    }

    private static OrderLine line(LineItem line) {
        return new OrderLine(
                line.productId(),
                line.quantity(),
                line.unitPrice() == 0 ? null : Long.valueOf(line.unitPrice()));
    }

    /// Asks the saga to undo an order that has ended.
    static OrderEvent ended(Order order, @Nullable String note) {
        var kept = order.cancellation();
        return order.status() == OrderStatus.TIMEOUT
                ? new PaymentTimedOut(
                        order.id(), order.version(), Objects.requireNonNull(order.paymentDueAt()))
                : cancelRequested(
                        order,
                        kept != null && kept.reason() == order.reason()
                                ? kept
                                : new Order.Cancellation(
                                        Objects.requireNonNull(order.reason()), note));
    }

    static OrderEvent cancelRequested(Order order, Order.Cancellation cancellation) {
        var writtenOff =
                order.lines().stream()
                        .filter(line -> line.writtenOff() > 0)
                        .map(line -> new OrderLine(line.productId(), line.writtenOff()))
                        .toList();
        return new OrderCancelRequested(
                order.id(),
                order.version(),
                cancellation.reason(),
                cancellation.note(),
                order.updatedAt(),
                writtenOff.isEmpty() ? null : writtenOff,
                cancellation.message());
    }

    static OrderEvent authorized(Order order) {
        return new PaymentAuthorized(order.id(), order.version(), order.updatedAt());
    }

    private static @Nullable String deliveryAddress(Order order) {
        var address = order.fulfilment() == null ? null : order.fulfilment().address();
        return address == null ? null : (address.lines() + " " + address.postalCode()).strip();
    }

    static OrderEvent paid(Order order, FulfilmentSettings fulfilment) {
        var wanted = order.fulfilment();
        var store =
                wanted == null || wanted.storeId() == null
                        ? null
                        : fulfilment.store(wanted.storeId()).orElse(null);
        var purchase =
                new Purchase(
                        order.linesLeft().stream().map(LineItem::priced).toList(),
                        order.bill().discount(),
                        store == null ? null : store.name(),
                        store == null ? null : store.address(),
                        wanted != null && wanted.type() == Fulfilment.Type.DELIVERY,
                        order.checkout().termsVersion(),
                        deliveryAddress(order));
        return new OrderPaid(
                order.id(),
                order.version(),
                order.customerId(),
                order.units(),
                order.total(),
                order.updatedAt(),
                purchase);
    }

    /// @param order may be newer than the reduction
    static OrderEvent reduced(Order order, Reduction reduction) {
        var left =
                order.lines().stream()
                        .map(it -> new ReducedLine(it.productId(), it.quantity(), it.writtenOff()))
                        .toList();
        return new OrderReduced(
                order.id(),
                reduction.orderVersion(),
                order.customerId(),
                reduction.removed().stream().map(LineItem::priced).toList(),
                left,
                order.total(),
                order.updatedAt());
    }

    static OrderEvent refunded(
            Order order, Refund refund, @Nullable String message, boolean inFull) {
        return new OrderRefunded(
                order.id(),
                order.version(),
                order.customerId(),
                refund.amount(),
                order.updatedAt(),
                refund.settlement(),
                message,
                inFull ? true : null);
    }

    /// @param wasConfirmed whether the customer had already been told that the refund was made
    static OrderEvent refundFailed(Order order, Refund refund, boolean wasConfirmed) {
        return new OrderEvent.RefundFailed(
                order.id(),
                order.version(),
                refund.amount(),
                Objects.requireNonNull(refund.error()),
                wasConfirmed,
                order.updatedAt());
    }

    static OrderEvent disputed(Order order, Dispute dispute) {
        return new OrderEvent.PaymentDisputed(
                order.id(),
                order.version(),
                dispute.amount(),
                dispute.reason(),
                dispute.respondBy(),
                order.updatedAt());
    }

    static OrderEvent addressChanged(Order order, boolean byStaff) {
        return new OrderEvent.AddressChanged(
                order.id(),
                order.version(),
                order.customerId(),
                byStaff,
                order.updatedAt(),
                deliveryAddress(order));
    }

    /// @param corrected whether the customer was told another carrier or number before
    static OrderEvent shipped(Order order, Order.Shipment shipment, boolean corrected) {
        return new OrderShipped(
                order.id(),
                order.version(),
                order.customerId(),
                shipment.carrier(),
                shipment.trackingNumber(),
                order.updatedAt(),
                corrected ? true : null,
                shipment.parcels());
    }

    static OrderEvent ready(Order order, Store store) {
        var pickup = Objects.requireNonNull(order.pickup());
        return new OrderReady(
                order.id(),
                order.version(),
                order.customerId(),
                pickup.code(),
                store.name(),
                store.address(),
                store.hours(),
                pickup.collectBy(),
                order.updatedAt());
    }
}
