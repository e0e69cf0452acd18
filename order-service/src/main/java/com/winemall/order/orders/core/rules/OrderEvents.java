package com.winemall.order.orders.core.rules;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.Withdrawal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Derives order events from the order's state, so a resent event equals the original. Stateless.
final class OrderEvents {

    private OrderEvents() {}

    static OrderEvent.OrderPlaced placed(Order order, OrderSettings settings) {
        var unattendedPaymentWindow = settings.unattendedPaymentWindowOf(order);
        boolean isUnattended = order.terms().origin().isUnattended();
        var rate = order.conditions().delivery();
        boolean isFree = order.placement().replaces() != null;
        // An addition to a box mostly ships free, so its first payment request assumes that.
        boolean isCharged =
                !isFree
                        && order.placement().requestedBoxId() == null
                        && settings.fulfilment().chargesDelivery(order.fulfilment())
                        && rate.prices().getLast().cost() > 0;
        return new OrderPlaced(
                order.id(),
                1,
                order.customerId(),
                order.lines().stream().map(line -> line(order, line, isFree)).toList(),
                order.checkout().promoCode(),
                order.checkout().mailboxHash(),
                order.terms().whenOutOfStock(),
                order.terms().saleId(),
                isUnattended ? unattendedPaymentWindow : settings.timesToPay().paymentWindow(),
                unattendedPaymentWindow,
                order.placement().waitUntil(),
                order.placement().at(),
                isCharged ? rate : null,
                settings.law().zone().getId(),
                order.terms().origin() == OrderOrigin.BALLOT ? Boolean.TRUE : null,
                order.checkout().priceRequest(),
                order.placement().reinstates() == null
                        ? null
                        : order.billing().basis().priceTerms(),
                isUnattended ? Boolean.TRUE : null);
    }

    private static OrderLine line(Order order, LineItem line, boolean isFree) {
        return new OrderLine(
                line.productId(),
                line.quantity(),
                line.unitPrice() == 0 && !isFree ? null : Long.valueOf(line.unitPrice()),
                Objects.equals(line.itemId(), order.terms().saleId()) ? null : line.itemId());
    }

    /// Requests compensation of an ended order. A reopened order's saga no longer has a deadline,
    /// so it gets a cancellation request.
    static OrderEvent ended(Order order, @Nullable String note) {
        var cancellation = order.progress().cancellation();
        return order.status() == OrderStatus.TIMEOUT && !order.corrections().isReopened()
                ? new PaymentTimedOut(
                        order.id(),
                        order.version(),
                        Objects.requireNonNull(order.deadline().paymentDueAt()))
                : cancelRequested(
                        order,
                        cancellation != null && cancellation.reason() == order.progress().reason()
                                ? cancellation
                                : new Order.Cancellation(
                                        Objects.requireNonNull(order.progress().reason()), note));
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
                order.progress().updatedAt(),
                writtenOff.isEmpty() ? null : writtenOff,
                cancellation.message());
    }

    static OrderEvent authorized(Order order) {
        return new PaymentAuthorized(order.id(), order.version(), order.progress().updatedAt());
    }

    /// Names the country unless it is the shop's own.
    private static @Nullable String deliveryAddress(Order order, OrderSettings settings) {
        var address = order.fulfilment() == null ? null : order.fulfilment().address();
        if (address == null) {
            return null;
        }
        return address.country().equals(settings.law().country())
                ? address.place()
                : address.place() + ", " + address.country();
    }

    private static @Nullable Store chosenStore(Order order, OrderSettings settings) {
        var id = order.fulfilment() == null ? null : order.fulfilment().storeId();
        return id == null ? null : settings.fulfilment().storeEvenIfRemoved(id).orElse(null);
    }

    static OrderPaid paid(Order order, OrderSettings settings) {
        var fulfilment = order.fulfilment();
        var store = chosenStore(order, settings);
        var purchase =
                new Purchase(
                        items(order),
                        order.bill().discount(),
                        ifPositive(order.bill().deliveryCost()),
                        store == null ? null : store.name(),
                        store == null ? null : store.address(),
                        fulfilment != null && fulfilment.type() == Fulfilment.Type.DELIVERY,
                        order.checkout().termsVersion(),
                        deliveryAddress(order, settings),
                        order.placement().replaces(),
                        order.conditions().withdrawalDays(),
                        order.conditions().vatIn(order.total()),
                        savings(order, order.bill()),
                        promoCode(order, order.bill()),
                        order.checkout().giftMessage());
        return new OrderPaid(
                order.id(),
                order.version(),
                order.customerId(),
                order.bill().units(),
                order.total(),
                order.progress().updatedAt(),
                purchase,
                order.corrections().isReopened() ? Boolean.TRUE : null);
    }

    /// @param order the order, which may be newer than the adjustment
    static OrderEvent adjusted(Order order, Adjustment adjustment) {
        var remainingLines =
                order.lines().stream()
                        .map(it ->
                                new AdjustedLine(
                                        it.productId(),
                                        it.quantity(),
                                        it.writtenOff(),
                                        it.packSize()))
                        .toList();
        return new OrderAdjusted(
                order.id(),
                adjustment.orderVersion(),
                order.customerId(),
                priced(adjustment.removed()),
                remainingLines,
                order.total(),
                order.progress().updatedAt(),
                ifPositive(adjustment.repriced()),
                order.billing().basis().promoCodeLapsed(),
                adjustment.repricing());
    }

    /// @param adjustment the adjustment being refunded; null for an ended order's final refund
    /// @param returned the lines of the order's returns
    static OrderEvent refunded(
            Order order,
            long version,
            Refund refund,
            @Nullable Adjustment adjustment,
            boolean inFull,
            List<Withdrawal> returned) {
        var awaited =
                Withdrawal.unitsOf(
                        returned.stream()
                                .filter(it -> it.status() == Withdrawal.Status.REQUESTED)
                                .toList());
        var notReceived =
                Withdrawal.unitsOf(
                        returned.stream()
                                .filter(it ->
                                        adjustment != null
                                                && it.wasEndedAt(adjustment.requestedAt()))
                                .toList());
        boolean isEnded = order.status().isEnded();
        var items = order.billing().items();
        var ofOrder = isEnded ? items(order) : List.<PricedLine>of();
        long deliveryForBox =
                Math.max(0, order.billing().keptForBox() - order.bill().deliveryCost());
        return new OrderRefunded(
                order.id(),
                version,
                order.customerId(),
                refund.amount(),
                refund.since(),
                refund.settlement(),
                adjustment == null ? null : adjustment.message(),
                inFull,
                adjustment == null
                        ? ofOrder
                        : items.linesRemovedFrom(
                                adjustment.before(),
                                adjustment.removed().stream().map(LineItem::toOrderLine).toList()),
                isEnded ? List.of() : items.without(awaited).keptLines(),
                ifPositive(adjustment == null ? deliveryForBox : adjustment.repriced()),
                adjustment == null ? null : ifPositive(adjustment.retained()),
                ifPositive(
                        adjustment == null
                                ? Math.min(
                                        refund.amount(),
                                        order.bill().deliveryCost() - order.billing().keptForBox())
                                : adjustment.delivery()),
                order.billing().basis().hasRefundedUnits() ? items.boughtLines() : null,
                adjustment == null
                        ? new Repricing(0, 0, deliveryForBox).orNull()
                        : adjustment.repricing(),
                awaited.isEmpty() ? null : items.linesAmongKept(awaited),
                notReceived.isEmpty() ? null : items.linesAmongKept(notReceived));
    }

    /// @param paysOrder whether the money has started the order's payment, which is confirmed
    ///   itself
    static OfflinePaymentRecorded moneyRecorded(
            Order order,
            OfflinePaymentRecorded.Kind kind,
            long amount,
            String by,
            Instant at,
            boolean paysOrder) {
        long missing = order.offline().moneyMissing();
        long surplus = order.offline().surplus();
        boolean settlesBalance =
                kind == OfflinePaymentRecorded.Kind.RECEIVED
                        && !paysOrder
                        && missing == 0
                        && surplus == 0;
        return new OfflinePaymentRecorded(
                order.id(),
                order.version(),
                order.customerId(),
                kind,
                amount,
                missing,
                surplus,
                by,
                at,
                null,
                settlesBalance ? true : null,
                null);
    }

    static OfflinePaymentRecorded duplicateRefunded(Order order, long amount, Instant at) {
        return new OfflinePaymentRecorded(
                order.id(),
                order.version(),
                order.customerId(),
                OfflinePaymentRecorded.Kind.REPAID,
                amount,
                order.offline().moneyMissing(),
                order.offline().surplus(),
                "",
                at,
                null,
                null,
                true);
    }

    static @Nullable Long ifPositive(long amount) {
        return amount > 0 ? amount : null;
    }

    /// Returns the remaining lines for an email, in which a mixed case is one item.
    static List<PricedLine> items(Order order) {
        return order.billing().items().linesIn(order.bill());
    }

    static @Nullable List<NamedSaving> savings(Order order, Bill bill) {
        var savings = order.billing().basis().savingsByName(bill);
        return savings.isEmpty() ? null : savings;
    }

    static @Nullable PromoCode promoCode(Order order, Bill bill) {
        return bill.couponDiscount() > 0 ? order.checkout().promoCode() : null;
    }

    /// An order that was lost before it got its prices can still have a refund.
    static List<PricedLine> priced(List<LineItem> lines) {
        return lines.stream()
                .filter(line -> line.quantity() > 0 && line.title() != null)
                .map(LineItem::priced)
                .toList();
    }

    /// @param wasConfirmed whether the customer had already been notified that the refund was made
    static OrderEvent refundFailed(Order order, Refund refund, boolean wasConfirmed) {
        return new OrderEvent.RefundFailed(
                order.id(),
                order.version(),
                order.customerId(),
                refund.amount(),
                Objects.requireNonNull(refund.error()),
                wasConfirmed,
                order.progress().updatedAt());
    }

    static OrderEvent disputed(Order order, Dispute dispute) {
        return new OrderEvent.PaymentDisputed(
                order.id(),
                order.version(),
                dispute.amount(),
                dispute.reason(),
                dispute.respondBy(),
                order.progress().updatedAt(),
                dispute.refundable());
    }

    static OrderEvent chargedBack(Order order, Dispute dispute, boolean inFull) {
        return new OrderEvent.PaymentChargedBack(
                order.id(),
                order.version(),
                dispute.amount(),
                inFull,
                order.progress().updatedAt());
    }

    static OrderEvent addressChanged(Order order, boolean byStaff, OrderSettings settings) {
        var store = chosenStore(order, settings);
        return new OrderEvent.AddressChanged(
                order.id(),
                order.version(),
                order.customerId(),
                byStaff,
                order.progress().updatedAt(),
                store == null
                        ? Objects.requireNonNull(deliveryAddress(order, settings))
                        : store.address().en(),
                store == null ? null : store.name(),
                store == null ? null : store.address());
    }

    /// @param corrected whether the customer was notified of another carrier or number before
    static OrderEvent shipped(Order order, Shipment shipment, boolean corrected) {
        return new OrderShipped(
                order.id(),
                order.version(),
                order.customerId(),
                shipment.carrier(),
                order.progress().updatedAt(),
                corrected,
                shipment.parcels(),
                items(order));
    }

    /// @param extended whether the order was ready before, with an earlier deadline
    static OrderEvent ready(Order order, Store store, boolean extended) {
        var pickup = Objects.requireNonNull(order.handover().pickup());
        return new OrderReady(
                order.id(),
                order.version(),
                order.customerId(),
                pickup.code(),
                store.name(),
                store.address(),
                store.hours(),
                pickup.collectBy(),
                order.progress().updatedAt(),
                extended);
    }
}
