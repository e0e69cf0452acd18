package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.DeliveryUndone;
import com.winemall.contracts.order.OrderEvent.OrderAddedToBox;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.OrderUpdated;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentChargedBack;
import com.winemall.contracts.order.OrderEvent.PaymentDisputed;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.OrderEvent.PaymentPageOpened;
import com.winemall.contracts.order.OrderEvent.PaymentRequestRevised;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.order.OrderEvent.PickupStoreRelocated;
import com.winemall.contracts.order.OrderEvent.ReadinessUndone;
import com.winemall.contracts.order.OrderEvent.RefundFailed;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.contracts.order.OrderEvent.WithdrawalEnded;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.reply.CouponReply.CouponChecked;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.HoldAdjusted;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitRejected;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.contracts.reply.StockReply.StockSoldAtPos;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Projects the saga log onto the customer's order timeline, omitting commands, retries, stale
/// replies and duplicates. Entries are history; the order itself has the amount due now.
final class Timeline {

    private final Saga saga;

    /// Whether the order cost nothing, so that no payment took place.
    private final boolean isFree;

    private final TimelineTexts texts;
    private final List<TimelineEntry> entries = new ArrayList<>();

    /// The time of the log entry that is being turned into an entry.
    private Instant now = Instant.EPOCH;

    /// The amount paid net of refunds, in minor units.
    private long paid;

    /// Whether staff recorded an offline payment, which no bank authorises or refunds.
    private boolean isOffline;

    private final Set<OrderEvent.OfflinePaymentRecorded> seenMoney = new HashSet<>();
    private final Set<Long> seenAdjustmentVersions = new HashSet<>();
    private final Set<Long> seenRefundVersions = new HashSet<>();
    private boolean wasAuthorized;
    private boolean wasReady;
    private boolean hasCancellationEntry;
    private boolean hasReleaseEntry;
    private boolean hasCouponReturnEntry;

    private Timeline(Saga saga, boolean isFree, TimelineTexts texts) {
        this.isFree = isFree;
        this.saga = saga;
        this.texts = texts;
    }

    static List<TimelineEntry> of(Saga saga, List<LogEntry> log, TimelineTexts texts) {
        var timeline = new Timeline(saga, totalOf(saga, log) == 0, texts);
        chronological(log).forEach(timeline::add);
        return timeline.entries;
    }

    /// The payment has the final total, because a delivery may be chosen after the saga's pricing.
    private static long totalOf(Saga saga, List<LogEntry> log) {
        for (var entry : log.reversed()) {
            if (entry.message() instanceof OrderPaid paid) {
                return paid.total();
            }
        }
        return saga.total();
    }

    /// Moves each republished event to its time. The other entries keep their order, which is more
    /// reliable than the clocks of several instances.
    private static List<LogEntry> chronological(List<LogEntry> log) {
        List<LogEntry> ordered = new ArrayList<>();
        for (var entry : log) {
            int index = ordered.size();
            while (entry.wasRepublished()
                    && index > 0
                    && ordered.get(index - 1).at().isAfter(entry.at())) {
                index--;
            }
            ordered.add(index, entry);
        }
        return ordered;
    }

    private void add(LogEntry entry) {
        now = entry.at();
        switch (entry.kind()) {
            case PLACED -> append(TimelineCode.ORDER_PLACED);
            case REPLY -> {
                if (entry.message() instanceof SagaReply reply) {
                    add(entry, reply);
                }
            }
            case ORDER -> {
                if (entry.message() instanceof OrderEvent event) {
                    add(event);
                }
            }
            case OPERATOR -> {
                if (entry.reason() == CancelReason.OPERATOR) {
                    cancelRequested(CancelReason.OPERATOR);
                }
            }
            case OVERDUE ->
                    appendCancellation(CancelReason.OVERDUE, entry(TimelineCode.ORDER_OVERDUE));
            case OUTCOME -> addOutcome(entry);
            case COMMAND, RESENT, STALE_REPLY -> {}
        }
    }

    private void add(LogEntry logged, SagaReply reply) {
        switch (reply) {
            case StockReserved it ->
                    append(
                            it.fromBackorder()
                                    ? TimelineCode.BACKORDER_FILLED
                                    : TimelineCode.STOCK_RESERVED,
                            Bottles.sum(it.lines(), PricedLine::bottles).count());
            case StockBackordered it ->
                    append(
                            TimelineCode.BACKORDERED,
                            texts.of(it.title()),
                            it.position(),
                            it.waitUntil());
            case StockRejected it -> stockRejected(it);
            case CouponRedeemed it -> append(TimelineCode.COUPON_REDEEMED, it.discount());
            case CouponRejected it -> couponRejected(logged, it.problem());
            case StockSoldAtPos _ ->
                    appendCancellation(CancelReason.SOLD_AT_POS, entry(TimelineCode.SOLD_AT_POS));
            case StockCommitted _ -> append(TimelineCode.STOCK_COMMITTED);
            case StockCommitRejected _ ->
                    appendCancellation(CancelReason.STOCK_LOST, entry(TimelineCode.STOCK_LOST));
            // The compensations of two steps may both release stock, but the timeline shows only
            // one entry.
            case StockReleased _, StockReturned _ -> {
                if (!hasReleaseEntry) {
                    hasReleaseEntry = true;
                    append(TimelineCode.STOCK_RELEASED);
                }
            }
            // A coupon that has lapsed is returned again when its order ends.
            case CouponReturned _ -> {
                if (!hasCouponReturnEntry) {
                    hasCouponReturnEntry = true;
                    append(TimelineCode.COUPON_RETURNED);
                }
            }
            case CouponChecked _, HoldAdjusted _ -> {}
        }
    }

    private void stockRejected(StockRejected rejected) {
        record Missing(ProductId productId, int requested, int available) {}
        var missing =
                rejected.shortages().stream()
                        .map(it -> new Missing(it.productId(), it.requested(), it.available()))
                        .toList();
        appendCancellation(
                rejected.reason(),
                entryWithDetail(TimelineCode.STOCK_REJECTED, shortages(rejected), missing));
    }

    private void couponRejected(LogEntry logged, PromoCodeProblem problem) {
        var entry =
                entryWithDetail(
                        TimelineCode.PROMO_CODE_REJECTED,
                        texts.sentence("coupon." + problem),
                        problem);
        if (logged.reason() != CancelReason.PROMO_CODE_REJECTED) {
            append(entry.followedBy(texts.sentence("coupon.fullPrice")));
            return;
        }
        boolean hasStock = logged.state() != SagaState.ORDER_CANCELED;
        appendCancellation(
                CancelReason.PROMO_CODE_REJECTED,
                hasStock ? entry.followedBy(texts.sentence("next.release")) : entry);
    }

    private void add(OrderEvent event) {
        switch (event) {
            case PaymentExtended it -> append(TimelineCode.PAYMENT_EXTENDED, it.paymentDueAt());
            case PaymentPageOpened _, PaymentRequestRevised _, OrderUpdated _ -> {}
            case PaymentAuthorized _ when isFree -> {}
            case PaymentAuthorized _ -> {
                wasAuthorized = true;
                append(
                        isOffline
                                ? TimelineCode.OFFLINE_PAYMENT_ACCEPTED
                                : TimelineCode.PAYMENT_AUTHORIZED);
            }
            case OrderPaid it -> {
                paid = it.total();
                if (isFree) {
                    append(TimelineCode.NOTHING_TO_PAY);
                } else {
                    append(
                            isOffline
                                    ? TimelineCode.OFFLINE_PAYMENT_COMPLETED
                                    : TimelineCode.PAYMENT_CAPTURED,
                            it.total());
                }
                if (it.purchase().replaces() != null) {
                    append(TimelineCode.ORDER_IS_REPLACEMENT);
                }
            }
            case PaymentTimedOut it ->
                    appendCancellation(
                            CancelReason.PAYMENT_TIMEOUT,
                            entry(TimelineCode.PAYMENT_TIMED_OUT, it.dueAt()));
            case OrderCancelRequested request -> cancelRequested(request.reason());
            // order-service resends this event until the stock is adjusted, so deduplicate by
            // version.
            case OrderAdjusted it -> {
                if (seenAdjustmentVersions.add(it.version()) && !it.removed().isEmpty()) {
                    partiallyCancelled(it);
                }
            }
            case OrderShipped it ->
                    append(
                            it.corrected() ? TimelineCode.SHIPMENT_CORRECTED : TimelineCode.SHIPPED,
                            it.carrier(),
                            it.parcels().stream().map(Parcel::trackingNumber).toList());
            case AddressChanged it ->
                    append(
                            it.byStaff()
                                    ? TimelineCode.ADDRESS_CHANGED_BY_STAFF
                                    : TimelineCode.ADDRESS_CHANGED);
            case ShipmentUndone _ -> append(TimelineCode.SHIPMENT_UNDONE);
            case OrderReady it -> {
                wasReady = true;
                append(
                        it.extended() ? TimelineCode.PICKUP_EXTENDED : TimelineCode.PICKUP_READY,
                        texts.of(it.storeName()),
                        it.collectBy());
            }
            case PickupStoreRelocated it ->
                    append(TimelineCode.PICKUP_STORE_RELOCATED, texts.of(it.storeAddress()));
            case ReadinessUndone _ -> {
                wasReady = false;
                append(TimelineCode.PICKUP_WITHDRAWN);
            }
            // The delivery entry is removed, because clients read the last entry of the
            // step as the state of the shipment.
            case DeliveryUndone _ -> {
                entries.removeIf(it -> it.code() == TimelineCode.DELIVERED);
                append(TimelineCode.DELIVERY_UNDONE);
            }
            case OrderAddedToBox it -> append(TimelineCode.ADDED_TO_BOX, it.boxId().number());
            // Each withdrawal gets an entry, even if it equals the one before it.
            case WithdrawalRequested it -> withdrawalRequested(it);
            case WithdrawalEnded it -> withdrawalEnded(it);
            case OrderCollected _ -> append(TimelineCode.COLLECTED);
            case OrderDelivered _ -> append(TimelineCode.DELIVERED);
            case OrderRefunded it -> {
                paid -= it.amount();
                // Deduplicate by version, because two refunds can have the same amount.
                if (seenRefundVersions.add(it.version())) {
                    entries.add(
                            entry(
                                    isOffline
                                            ? TimelineCode.OFFLINE_PAYMENT_REFUNDED
                                            : TimelineCode.PAYMENT_REFUNDED,
                                    it.amount()));
                }
            }
            case RefundFailed it -> {
                if (it.wasConfirmed()) {
                    paid += it.amount();
                }
                append(TimelineCode.REFUND_FAILED, it.amount());
            }
            case OrderEvent.PaymentMethodChosen it ->
                    append(
                            it.method() == PaymentMethod.TRANSFER
                                    ? TimelineCode.PAY_BY_TRANSFER_CHOSEN
                                    : TimelineCode.PAY_AT_PICKUP_CHOSEN,
                            it.amount(),
                            it.paymentDueAt());
            case OrderEvent.OfflinePaymentRecorded it -> offlinePaymentRecorded(it);
            case PaymentChargedBack it -> {
                paid = it.inFull() ? 0 : paid - it.amount();
                append(TimelineCode.PAYMENT_CHARGED_BACK, it.amount());
            }
            case OrderPlaced _,
                    PaymentDisputed _,
                    OrderEvent.OrderClaimed _,
                    OrderEvent.OrderEmailCorrected _ -> {}
        }
    }

    /// Deduplicates whole events: the same amount can arrive twice, and republished events share a
    /// version.
    private void offlinePaymentRecorded(OrderEvent.OfflinePaymentRecorded money) {
        isOffline = true;
        if (!seenMoney.add(money)) {
            return;
        }
        var code =
                switch (money.kind()) {
                    case RECEIVED -> TimelineCode.MONEY_RECEIVED;
                    case REPAID -> TimelineCode.MONEY_REPAID;
                    case WITHDRAWN -> TimelineCode.MONEY_CORRECTED;
                };
        var movedTo = money.movedTo() == null ? null : money.movedTo().number();
        var entry = entry(code, money.amount(), money.missing(), money.surplus(), movedTo);
        if (money.paidTwice() != null) {
            entry = entry.followedBy(texts.sentence("money.paidTwice"));
        }
        if (movedTo != null) {
            entry = entry.followedBy(texts.sentence("money.moved", movedTo));
        } else if (money.missing() > 0) {
            // No refund follows a cancellation while the order lacks its money.
            paid = 0;
            entry = entry.followedBy(texts.sentence("money.missing", texts.money(money.missing())));
        } else if (money.surplus() > 0) {
            entry = entry.followedBy(texts.sentence("money.surplus", texts.money(money.surplus())));
        }
        entries.add(entry);
    }

    /// Each wine gets an entry, and the last one states the refund for all of them.
    private void withdrawalRequested(WithdrawalRequested request) {
        itemsOf(request.line(), request.moreLines())
                .forEach(it ->
                        entries.add(
                                entry(
                                        TimelineCode.WITHDRAWAL_REQUESTED,
                                        it.quantity(),
                                        texts.of(it.title()))));
        var refund =
                Boolean.TRUE.equals(request.inShop())
                        ? texts.refundWithoutReturn(request.refund(), request.repricing())
                        : texts.expectedRefund(request.refund(), request.repricing());
        entries.add(entries.removeLast().followedBy(refund));
    }

    /// Each item gets an entry, and the last one has the deduction and the message.
    private void withdrawalEnded(WithdrawalEnded ended) {
        itemsOf(ended.line(), ended.moreLines()).forEach(it -> entries.add(ending(ended, it)));
        if (ended.deduction() != null) {
            var deduction = texts.sentence("withdrawal.deduction", texts.money(ended.deduction()));
            entries.add(entries.removeLast().followedBy(deduction));
        }
        if (ended.message() != null) {
            entries.add(entries.removeLast().followedBy(ended.message()));
        }
    }

    private TimelineEntry ending(WithdrawalEnded ended, PricedLine item) {
        var title = texts.of(item.title());
        if (!ended.rejected()) {
            return entry(TimelineCode.WITHDRAWAL_CANCELLED, item.quantity(), title);
        }
        var code =
                Boolean.TRUE.equals(ended.received())
                        ? TimelineCode.WITHDRAWAL_NOT_REFUNDED
                        : TimelineCode.WITHDRAWAL_REJECTED;
        return entry(code, item.quantity(), title, ended.message());
    }

    private static Stream<PricedLine> itemsOf(PricedLine first, @Nullable List<PricedLine> more) {
        return Stream.concat(Stream.of(first), Stream.ofNullable(more).flatMap(List::stream));
    }

    private void partiallyCancelled(OrderAdjusted adjusted) {
        record Line(String title, int quantity) {}
        var lines =
                adjusted.removed().stream()
                        .map(it -> new Line(texts.of(it.title()), it.quantity()))
                        .toList();
        List<String> sentences = new ArrayList<>();
        lines.forEach(
                it -> sentences.add(texts.sentence("order.removed", it.quantity(), it.title())));
        if (adjusted.repriced() != null) {
            sentences.add(texts.sentence("order.repriced", texts.money(adjusted.repriced())));
        }
        sentences.addAll(texts.reasons(adjusted.repricing()));
        sentences.add(texts.sentence("order.rest", texts.money(adjusted.total())));
        append(
                entryWithDetail(
                        TimelineCode.ORDER_PARTIALLY_CANCELLED,
                        String.join(" ", sentences),
                        lines,
                        adjusted.total(),
                        adjusted.repriced()));
    }

    private void cancelRequested(CancelReason reason) {
        var key =
                switch (reason) {
                    case CUSTOMER_REQUEST, PAYMENT_TIMEOUT, SOLD_AT_POS, AMOUNT_MISMATCH ->
                            "reason." + reason;
                    // The order was not collected, its payment could not be captured, or an outage
                    // kept its customer from paying.
                    case OVERDUE ->
                            wasReady
                                    ? "pickup.missed"
                                    : wasAuthorized ? "payment.expired" : "reason.OVERDUE";
                    case OPERATOR,
                            STOCK_OUT,
                            PROMO_CODE_REJECTED,
                            PRODUCT_NOT_FOUND,
                            INELIGIBLE,
                            STOCK_LOST,
                            WAIT_EXPIRED ->
                            "reason.OPERATOR";
                };
        var next = isRefundDue() ? "next.refund" : "next.release";
        appendCancellation(
                reason,
                entryWithDetail(TimelineCode.CANCELLATION_REQUESTED, texts.sentence(key))
                        .followedBy(texts.sentence(next)));
    }

    private void addOutcome(LogEntry logged) {
        var reason = logged.reason();
        if (logged.state() == SagaState.ORDER_COMPLETED && saga.total() > 0) {
            append(TimelineCode.PAYMENT_REQUESTED, saga.total());
        } else if (logged.state() == SagaState.ORDER_CANCELED && reason != null) {
            var entry = entry(TimelineCode.ORDER_CANCELLED).withReason(reason);
            if (isRefundDue()) {
                entry = entry.followedBy(texts.sentence("order.refund"));
            }
            entries.add(entry.followedBy(texts.sentence("advice." + reason)));
        }
    }

    private boolean isRefundDue() {
        return paid > 0;
    }

    private String shortages(StockRejected rejected) {
        return rejected.shortages().isEmpty()
                ? texts.sentence("reason." + rejected.reason())
                : rejected.shortages().stream()
                        .map(shortage -> shortage(rejected.reason(), shortage))
                        .collect(Collectors.joining(" "));
    }

    private String shortage(CancelReason reason, Shortage shortage) {
        var title = shortage.title();
        if (title == null) {
            return texts.sentence("stock.unknown", shortage.productId());
        }
        var name = texts.of(title);
        if (reason == CancelReason.PRODUCT_NOT_FOUND) {
            return texts.sentence("stock.not-for-sale", name);
        }
        return texts.sentence(
                shortage.available() == 0 ? "stock.out" : "stock.short",
                name,
                shortage.requested(),
                shortage.available());
    }

    /// Shows only the first reason for a cancellation, because that is the one that ended the
    /// order.
    private void appendCancellation(CancelReason reason, TimelineEntry entry) {
        if (!hasCancellationEntry) {
            hasCancellationEntry = true;
            entries.add(entry.withReason(reason));
        }
    }

    private void append(TimelineCode code, @Nullable Object... values) {
        append(entry(code, values));
    }

    private void append(TimelineEntry entry) {
        if (entries.isEmpty() || !entry.isDuplicateOf(entries.getLast())) {
            if (entry.code() == TimelineCode.SHIPMENT_CORRECTED
                    || entry.code() == TimelineCode.SHIPMENT_UNDONE) {
                entries.replaceAll(it -> it.hasTrackingNumbers() ? it.asSuperseded() : it);
            }
            entries.add(entry);
        }
    }

    /// Returns an entry with the sentence of its code.
    private TimelineEntry entry(TimelineCode code, @Nullable Object... values) {
        return entryWithDetail(code, texts.sentence(code, code.data(values), now), values);
    }

    /// Returns an entry whose sentence depends on more than its code.
    private TimelineEntry entryWithDetail(
            TimelineCode code, String detail, @Nullable Object... values) {
        return TimelineEntry.of(now, code, code.data(values), null, detail);
    }
}
