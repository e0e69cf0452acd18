package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponProblem;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.DeliveryWithdrawn;
import com.winemall.contracts.order.OrderEvent.OrderAddedToBox;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderReduced;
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
import com.winemall.contracts.order.OrderEvent.ReadinessWithdrawn;
import com.winemall.contracts.order.OrderEvent.RefundFailed;
import com.winemall.contracts.order.OrderEvent.ShipmentWithdrawn;
import com.winemall.contracts.order.OrderEvent.StoreMoved;
import com.winemall.contracts.order.OrderEvent.WithdrawalEnded;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.reply.CouponReply.CouponChecked;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockAwaited;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockLost;
import com.winemall.contracts.reply.StockReply.StockReduced;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.contracts.reply.StockReply.StockTaken;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.web.TimelineEntry.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The log of a saga as sentences for its customer. Commands, resends and stale replies are left
/// out, and nothing is told twice.
final class Timeline {

    private final Saga saga;
    private final TimelineTexts texts;
    private final boolean isExtended;
    private final List<TimelineEntry> entries = new ArrayList<>();

    /// The time of the log entry that is being turned into a sentence.
    private Instant now = Instant.EPOCH;

    /// What the customer paid and has not got back, in minor units.
    private long paid;

    /// Whether staff have recorded money, so that no bank authorises or refunds anything.
    private boolean isDirect;

    private final Set<Long> toldMoney = new HashSet<>();
    private final Set<Long> toldReductions = new HashSet<>();
    private final Set<Long> toldRefunds = new HashSet<>();
    private boolean wasReady;
    private boolean cancellationTold;
    private boolean releaseTold;
    private boolean couponReturnTold;

    private Timeline(Saga saga, TimelineTexts texts, boolean isExtended) {
        this.isExtended = isExtended;
        this.saga = saga;
        this.texts = texts;
    }

    static List<TimelineEntry> of(Saga saga, List<LogEntry> log, TimelineTexts texts) {
        boolean isExtended = log.stream().anyMatch(it -> it.message() instanceof PaymentExtended);
        var timeline = new Timeline(saga, texts, isExtended);
        inOrderOfTime(log).forEach(timeline::add);
        return timeline.entries;
    }

    /// Moves each republished event to its time. The other entries keep their order, which is more
    /// reliable than the clocks of several instances.
    private static List<LogEntry> inOrderOfTime(List<LogEntry> log) {
        List<LogEntry> ordered = new ArrayList<>();
        for (var entry : log) {
            int place = ordered.size();
            while (entry.wasRepublished()
                    && place > 0
                    && ordered.get(place - 1).at().isAfter(entry.at())) {
                place--;
            }
            ordered.add(place, entry);
        }
        return ordered;
    }

    private void add(LogEntry entry) {
        now = entry.at();
        switch (entry.kind()) {
            case PLACED -> tell("ORDER", Outcome.DONE, "order.placed");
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
                    tellCancellation(
                            "ORDER", CancelReason.OVERDUE, texts.sentence("order.overdue"));
            case OUTCOME -> addOutcome(entry);
            case COMMAND, RESENT, STALE_REPLY -> {}
        }
    }

    private void add(LogEntry entry, SagaReply reply) {
        switch (reply) {
            case StockReserved reserved -> {
                var key = reserved.fromQueue() ? "stock.served" : "stock.reserved";
                var detail = texts.sentence(key, time(reserved.heldUntil()));
                var next = saga.hasCoupon() ? " " + texts.sentence("coupon.next") : "";
                int bottles = Bottles.sum(reserved.lines(), PricedLine::bottles).count();
                tell(
                        new TimelineEntry(
                                now,
                                "CHECK_STOCK",
                                Outcome.DONE,
                                null,
                                detail + next,
                                null,
                                bottles));
            }
            case StockAwaited awaited -> {
                tell(
                        "CHECK_STOCK",
                        Outcome.WAITING,
                        "stock.awaited",
                        texts.of(awaited.title()),
                        awaited.position(),
                        time(awaited.waitUntil()));
            }
            case StockRejected rejected ->
                    tellCancellation("CHECK_STOCK", rejected.reason(), shortages(rejected));
            case CouponRedeemed it -> {
                tell(withAmount("APPLY_COUPON", Outcome.DONE, "coupon.redeemed", it.discount()));
            }
            case CouponRejected rejected -> couponRejected(entry, rejected.problem());
            case StockTaken _ ->
                    tellCancellation(
                            "ORDER",
                            CancelReason.SOLD_AT_COUNTER,
                            texts.sentence("reason.SOLD_AT_COUNTER"));
            case StockCommitted _ ->
                    tell(
                            "PAYMENT",
                            Outcome.DONE,
                            isDirect ? "direct.confirmed" : "payment.confirmed");
            case StockLost _ ->
                    tellCancellation(
                            "PAYMENT",
                            CancelReason.STOCK_LOST,
                            texts.sentence("payment.stockLost"));
            // The compensations of two steps may both give stock back, but the timeline shows only
            // one entry.
            case StockReleased _, StockReturned _ -> {
                if (!releaseTold) {
                    releaseTold = true;
                    tell("CHECK_STOCK", Outcome.ENDED, "stock.released");
                }
            }
            // A coupon that has lapsed is returned again when its order ends.
            case CouponReturned _ -> {
                if (!couponReturnTold) {
                    couponReturnTold = true;
                    tell("APPLY_COUPON", Outcome.ENDED, "coupon.returned");
                }
            }
            case CouponChecked _, StockReduced _ -> {}
        }
    }

    private void couponRejected(LogEntry entry, CouponProblem problem) {
        var detail = texts.sentence("coupon." + problem);
        if (entry.reason() != CancelReason.COUPON_REJECTED) {
            var fullPrice = texts.sentence("coupon.fullPrice");
            tellText("APPLY_COUPON", Outcome.REFUSED, detail + " " + fullPrice);
            return;
        }
        boolean hasStock = entry.state() != SagaState.ORDER_CANCELED;
        tellCancellation(
                "APPLY_COUPON",
                CancelReason.COUPON_REJECTED,
                hasStock ? detail + " " + texts.sentence("next.release") : detail);
    }

    private void add(OrderEvent event) {
        switch (event) {
            case PaymentExtended it ->
                    tell("PAYMENT", Outcome.WAITING, "payment.extended", time(it.paymentDueAt()));
            case PaymentPageOpened _, PaymentRequestRevised _, OrderUpdated _ -> {}
            case PaymentAuthorized _ ->
                    tell(
                            "PAYMENT",
                            Outcome.DONE,
                            isDirect ? "direct.authorized" : "payment.authorized");
            case OrderPaid it -> {
                paid = it.total();
                tell(
                        withAmount(
                                "PAYMENT",
                                Outcome.DONE,
                                isDirect ? "direct.paid" : "payment.paid",
                                it.total()));
                if (it.purchase().replaces() != null) {
                    tell("REPLACEMENT", Outcome.DONE, "order.replacement");
                }
            }
            case PaymentTimedOut it ->
                    tellCancellation(
                            "PAYMENT",
                            CancelReason.PAYMENT_TIMEOUT,
                            texts.sentence("payment.timeout", time(it.dueAt())));
            case OrderCancelRequested request -> cancelRequested(request.reason());
            // order-service repeats this event until the stock is reduced, so each version is shown
            // only once.
            case OrderReduced it -> {
                if (toldReductions.add(it.version()) && !it.removed().isEmpty()) {
                    tellText("CANCELLATION", Outcome.DONE, removed(it));
                }
            }
            case OrderShipped it -> {
                var key = it.corrected() ? "shipment.corrected" : "shipment.sent";
                var numbers =
                        it.parcels().stream()
                                .map(Parcel::trackingNumber)
                                .collect(Collectors.joining(", "));
                tell("SHIPMENT", Outcome.DONE, key, it.carrier(), numbers);
            }
            case AddressChanged it ->
                    tell(
                            "ADDRESS",
                            Outcome.DONE,
                            it.byStaff() ? "address.byStaff" : "address.changed");
            case ShipmentWithdrawn _ -> tell("SHIPMENT", Outcome.ENDED, "shipment.withdrawn");
            case OrderReady it -> {
                wasReady = true;
                var store = texts.of(it.storeName());
                tell(
                        "PICKUP",
                        Outcome.WAITING,
                        it.extended() ? "pickup.extended" : "pickup.ready",
                        store,
                        time(it.collectBy()));
            }
            case StoreMoved it ->
                    tell("STORE", Outcome.DONE, "pickup.moved", texts.of(it.storeAddress()));
            case ReadinessWithdrawn _ -> {
                wasReady = false;
                tell("PICKUP", Outcome.ENDED, "pickup.withdrawn");
            }
            case DeliveryWithdrawn _ -> deliveryWithdrawn();
            case OrderAddedToBox it -> tell("BOX", Outcome.DONE, "box.added", it.boxId().number());
            case WithdrawalRequested it ->
                    tellWithdrawal(Outcome.WAITING, "withdrawal.requested", it.line(), null);
            case WithdrawalEnded it when it.refused() ->
                    tellWithdrawal(Outcome.REFUSED, "withdrawal.refused", it.line(), it.message());
            case WithdrawalEnded it ->
                    tellWithdrawal(Outcome.ENDED, "withdrawal.kept", it.line(), null);
            case OrderCollected _ -> tell("PICKUP", Outcome.DONE, "pickup.collected");
            case OrderDelivered _ -> tell("SHIPMENT", Outcome.DONE, "shipment.delivered");
            case OrderRefunded it -> {
                paid -= it.amount();
                // Refunds are told apart by version, because two refunds of the same amount have
                // the same text.
                if (toldRefunds.add(it.version())) {
                    entries.add(
                            withAmount(
                                    "PAYMENT",
                                    Outcome.ENDED,
                                    isDirect ? "direct.GIVEN_BACK" : "payment.refunded",
                                    it.amount()));
                }
            }
            case RefundFailed it -> {
                if (it.wasConfirmed()) {
                    paid += it.amount();
                }
                tell("REFUND", Outcome.WAITING, "refund.failed", texts.money(it.amount()));
            }
            case OrderEvent.PaymentMethodChosen it ->
                    tell(
                            it.way() == PaymentMethod.TRANSFER
                                    ? "PAY_BY_TRANSFER"
                                    : "PAY_AT_PICKUP",
                            Outcome.WAITING,
                            "direct." + it.way(),
                            texts.money(it.amount()),
                            time(it.paymentDueAt()));
            case OrderEvent.MoneyRecorded it -> moneyRecorded(it);
            case PaymentChargedBack it -> {
                paid = it.inFull() ? 0 : paid - it.amount();
                tell(withAmount("REFUND", Outcome.ENDED, "payment.chargedBack", it.amount()));
            }
            case OrderPlaced _, PaymentDisputed _ -> {}
        }
    }

    /// Entries are told apart by version, because the same amount can arrive twice.
    private void moneyRecorded(OrderEvent.MoneyRecorded money) {
        isDirect = true;
        if (!toldMoney.add(money.version())) {
            return;
        }
        var detail = texts.sentence("direct." + money.kind(), texts.money(money.amount()));
        if (money.movedTo() != null) {
            detail += " " + texts.sentence("direct.moved", money.movedTo().number());
        } else if (money.missing() > 0) {
            // No refund follows a cancellation while the order lacks its money.
            paid = 0;
            detail += " " + texts.sentence("direct.missing", texts.money(money.missing()));
        } else if (money.surplus() > 0) {
            detail += " " + texts.sentence("direct.surplus", texts.money(money.surplus()));
        }
        var step =
                money.kind() == OrderEvent.MoneyRecorded.Kind.WITHDRAWN
                        ? "MONEY_CORRECTION"
                        : "MONEY";
        var outcome =
                money.kind() == OrderEvent.MoneyRecorded.Kind.GIVEN_BACK
                        ? Outcome.ENDED
                        : Outcome.DONE;
        entries.add(new TimelineEntry(now, step, outcome, null, detail, money.amount(), null));
    }

    /// The entry about the delivery is taken out, because clients read the last entry of the step
    /// as the state of the shipment.
    private void deliveryWithdrawn() {
        var delivered = texts.sentence("shipment.delivered");
        entries.removeIf(it -> it.detail().equals(delivered));
        tell("DELIVERY", Outcome.ENDED, "shipment.notDelivered");
    }

    /// Each withdrawal gets an entry, even if the one before it has the same text.
    private void tellWithdrawal(
            Outcome outcome, String key, PricedLine line, @Nullable String message) {
        var detail =
                texts.sentence(key, line.quantity(), texts.of(line.title()))
                        + (message == null ? "" : " " + message);
        entries.add(new TimelineEntry(now, "WITHDRAWAL", outcome, null, detail, null, null));
    }

    private String removed(OrderReduced reduced) {
        var wines =
                reduced.removed().stream()
                        .map(line ->
                                texts.sentence(
                                        "order.removed", line.quantity(), texts.of(line.title())))
                        .collect(Collectors.joining(" "));
        var repriced =
                reduced.repriced() == null
                        ? ""
                        : " " + texts.sentence("order.repriced", texts.money(reduced.repriced()));
        return wines + repriced + " " + texts.sentence("order.rest", texts.money(reduced.total()));
    }

    private void cancelRequested(CancelReason reason) {
        var key =
                switch (reason) {
                    case CUSTOMER_REQUEST, PAYMENT_TIMEOUT, SOLD_AT_COUNTER -> "reason." + reason;
                    // The order is overdue if it was not collected in time, or if order-service
                    // could not capture the payment.
                    case OVERDUE -> wasReady ? "pickup.missed" : "payment.expired";
                    case OPERATOR,
                            STOCK_OUT,
                            COUPON_REJECTED,
                            PRODUCT_NOT_FOUND,
                            INELIGIBLE,
                            STOCK_LOST,
                            WAIT_EXPIRED ->
                            "reason.OPERATOR";
                };
        var next = isRefundDue() ? "next.refund" : "next.release";
        tellCancellation("ORDER", reason, texts.sentence(key) + " " + texts.sentence(next));
    }

    private void addOutcome(LogEntry entry) {
        if (entry.state() == SagaState.ORDER_COMPLETED) {
            var dueAt = Objects.requireNonNull(saga.paymentDueAt(), "completed without a deadline");
            long total = saga.total();
            if (total > 0) {
                // The saga stores only the latest deadline. After an extension that is not the
                // deadline which applied at this entry, so the sentence names none.
                var detail =
                        isExtended
                                ? texts.sentence("payment.dueBefore", texts.money(total))
                                : texts.sentence("payment.due", texts.money(total), time(dueAt));
                tell(new TimelineEntry(now, "PAYMENT", Outcome.WAITING, null, detail, total, null));
            }
        } else if (entry.state() == SagaState.ORDER_CANCELED && entry.reason() != null) {
            var detail =
                    texts.sentence("order.canceled")
                            + (isRefundDue() ? " " + texts.sentence("order.refund") : "")
                            + " "
                            + texts.sentence("advice." + entry.reason());
            entries.add(
                    new TimelineEntry(
                            now, "ORDER", Outcome.ENDED, entry.reason(), detail, null, null));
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

    private String time(Instant at) {
        return texts.time(at, now);
    }

    /// Shows only the first reason for a cancellation, because that is the one that ended the
    /// order.
    private void tellCancellation(String step, CancelReason reason, String detail) {
        if (!cancellationTold) {
            cancellationTold = true;
            entries.add(new TimelineEntry(now, step, Outcome.REFUSED, reason, detail, null, null));
        }
    }

    /// @param key of a sentence in [TimelineTexts]
    private void tell(String step, Outcome outcome, String key, Object... values) {
        tellText(step, outcome, texts.sentence(key, values));
    }

    private void tellText(String step, Outcome outcome, String detail) {
        tell(new TimelineEntry(now, step, outcome, null, detail, null, null));
    }

    private TimelineEntry withAmount(String step, Outcome outcome, String key, long amount) {
        var detail = texts.sentence(key, texts.money(amount));
        return new TimelineEntry(now, step, outcome, null, detail, amount, null);
    }

    private void tell(TimelineEntry entry) {
        if (entries.isEmpty() || !entry.detail().equals(entries.getLast().detail())) {
            entries.add(entry);
        }
    }
}
