package com.winemall.notification.order;

import com.winemall.audit.order.RepublishedEvent;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.FulfilmentMail;
import com.winemall.notification.content.Line;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.OfferMail;
import com.winemall.notification.content.OrderMail;
import com.winemall.notification.content.OrderMail.OrderAccepted;
import com.winemall.notification.content.StaffMail;
import java.text.Normalizer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Pure functions from messages about orders to the content of mails.
final class OrderMails {

    private static final Pattern LINK =
            Pattern.compile("[:@]|[\\p{L}\\p{N}]\\p{Cf}*[.。]\\p{Cf}*[\\p{L}\\p{N}]");

    private OrderMails() {}

    /// @param missed the deadline to pay or to collect that the customer was told and missed
    /// @return null if there is no mail about this outcome
    static @Nullable MailContent contentOf(OrderOutcome outcome, @Nullable Instant missed) {
        return switch (outcome) {
            case OrderOutcome.OrderCompleted completed ->
                    // An order with nothing to pay needs no such mail, because the mail that it is
                    // paid follows.
                    completed.total() == 0 ? null : accepted(completed);
            case OrderOutcome.OrderCanceled canceled -> ended(canceled, missed);
            case OrderOutcome.OrderAwaitingStock waiting ->
                    new OfferMail.QueueJoined(
                            waiting.title().en(),
                            waiting.position(),
                            "/orders/" + waiting.orderId(),
                            false,
                            waiting.title());
            case OrderOutcome.OrderStockCommitted _, OrderOutcome.OrderStockReduced _ -> null;
        };
    }

    /// @return null if there is no mail about this event
    static @Nullable ToCustomer mailOf(OrderEvent event) {
        return switch (event) {
            case OrderEvent.OrderPaid it ->
                    new ToCustomer(
                            it.customerId(),
                            new OrderMail.OrderPaid(
                                    it.orderId(),
                                    it.bottles().count(),
                                    new Amount(it.total()),
                                    it.paidAt(),
                                    contract(it.purchase())));
            case OrderEvent.PaymentMethodChosen it ->
                    new ToCustomer(it.customerId(), instructions(it));
            case OrderEvent.PaymentRequestRevised it ->
                    new ToCustomer(it.customerId(), revised(it));
            case OrderEvent.MoneyRecorded it -> moneyRecorded(it);
            case OrderEvent.OrderRefunded it ->
                    new ToCustomer(
                            it.customerId(),
                            new OrderMail.OrderRefunded(
                                    it.orderId(),
                                    new Amount(it.amount()),
                                    it.settlement(),
                                    it.message(),
                                    lines(it.removed()),
                                    lines(it.kept()),
                                    amountIfAny(it.repriced()),
                                    amountIfAny(it.deduction()),
                                    amountIfAny(it.delivery()),
                                    lines(Objects.requireNonNullElse(it.bought(), List.of()))));
            case OrderEvent.OrderShipped it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentMail.OrderShipped(
                                    it.orderId(),
                                    it.carrier(),
                                    it.corrected(),
                                    it.parcels(),
                                    lines(it.lines())));
            case OrderEvent.AddressChanged it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentMail.AddressChanged(
                                    it.orderId(), it.byStaff(), withoutLink(it.deliveryAddress())));
            case OrderEvent.ShipmentWithdrawn it ->
                    new ToCustomer(
                            it.customerId(), new FulfilmentMail.ShipmentWithdrawn(it.orderId()));
            case OrderEvent.StoreMoved it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentMail.StoreMoved(
                                    it.orderId(),
                                    it.storeName(),
                                    it.storeAddress(),
                                    it.storeHours()));
            case OrderEvent.ReadinessWithdrawn it ->
                    new ToCustomer(
                            it.customerId(), new FulfilmentMail.ReadinessWithdrawn(it.orderId()));
            case OrderEvent.WithdrawalRequested it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentMail.WithdrawalConfirmed(
                                    it.orderId(),
                                    line(it.line()),
                                    it.requestedAt(),
                                    it.reason() != null && it.reason().isShopsFault()
                                            ? it.reason()
                                            : null));
            case OrderEvent.WithdrawalEnded it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentMail.WithdrawalEnded(
                                    it.orderId(), line(it.line()), it.refused(), it.message()));
            case OrderEvent.OrderReady it -> new ToCustomer(it.customerId(), ready(it, false));
            case OrderEvent.OrderCollected it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentMail.OrderCollected(it.orderId(), it.collectedAt()));
            case OrderEvent.OrderPlaced _,
                    OrderEvent.PaymentExtended _,
                    OrderEvent.PaymentPageOpened _,
                    OrderEvent.PaymentAuthorized _,
                    OrderEvent.PaymentTimedOut _,
                    OrderEvent.OrderCancelRequested _,
                    OrderEvent.OrderReduced _,
                    OrderEvent.OrderDelivered _,
                    OrderEvent.DeliveryWithdrawn _,
                    OrderEvent.OrderAddedToBox _,
                    OrderEvent.RefundFailed _,
                    OrderEvent.PaymentDisputed _,
                    OrderEvent.OrderUpdated _,
                    OrderEvent.PaymentChargedBack _ ->
                    null;
        };
    }

    /// @return null if the merchant has nothing to do about this event
    static @Nullable MailContent forMerchant(OrderEvent event) {
        if (event instanceof OrderEvent.RefundFailed it) {
            return new StaffMail.RefundFailed(it.orderId(), new Amount(it.amount()), it.reason());
        }
        return event instanceof OrderEvent.PaymentDisputed it
                ? new StaffMail.PaymentDisputed(
                        it.orderId(), new Amount(it.amount()), it.reason(), it.respondBy())
                : null;
    }

    static MailContent newOrder(OrderEvent.OrderPaid paid) {
        var purchase = paid.purchase();
        var total = new Amount(paid.total());
        return new StaffMail.NewOrder(
                paid.orderId(),
                total,
                lines(purchase.lines()),
                purchase.storeName(),
                purchase.toAddress());
    }

    /// Null if mail programs could turn a part into a link: customers type the address themselves,
    /// and may have signed up with another person's mailbox.
    private static @Nullable String withoutLink(@Nullable String address) {
        return address == null
                        || LINK.matcher(Normalizer.normalize(address, Normalizer.Form.NFKC)).find()
                ? null
                : address;
    }

    /// Returns the cause of the event's mail, which is normally the order's id. For events that can
    /// happen to an order more than once, the version is appended, so that each gets its own mail.
    static String causeOf(OrderEvent event) {
        return event instanceof OrderEvent.OrderShipped
                        || event instanceof OrderEvent.AddressChanged
                        || event instanceof OrderEvent.ShipmentWithdrawn
                        || event instanceof OrderEvent.OrderReady
                        || event instanceof OrderEvent.StoreMoved
                        || event instanceof OrderEvent.ReadinessWithdrawn
                        || event instanceof OrderEvent.WithdrawalRequested
                        || event instanceof OrderEvent.WithdrawalEnded
                        || event instanceof OrderEvent.PaymentMethodChosen
                        || event instanceof OrderEvent.PaymentRequestRevised
                        || event instanceof OrderEvent.MoneyRecorded
                        || (event instanceof OrderEvent.OrderPaid paid && paid.again() != null)
                        || event instanceof OrderEvent.OrderRefunded
                ? event.orderId() + "/" + event.version()
                : event.orderId().toString();
    }

    /// A republished event has the order's present version, which another mail may have in its
    /// cause. So the audit's name for the mail takes the place of the version.
    static String causeOf(RepublishedEvent republished) {
        var event = republished.event();
        var order = event.orderId().toString();
        return causeOf(event).equals(order)
                ? order
                : order + "/" + republished.item().toLowerCase(Locale.ROOT);
    }

    /// The pick-up reminder needs a cause of its own. The order's id is the cause of the payment
    /// reminder and is already settled by then, so a reminder with it would be withdrawn.
    static String pickupCauseOf(OrderEvent event) {
        return event.orderId() + "/pickup";
    }

    /// Whether the request to pay and its reminder are pointless after this event. An authorised
    /// payment needs nothing more from the customer.
    static boolean endsReminder(OrderEvent event) {
        return switch (event) {
            case OrderEvent.PaymentAuthorized _,
                    OrderEvent.OrderPaid _,
                    OrderEvent.PaymentTimedOut _,
                    OrderEvent.OrderCancelRequested _,
                    OrderEvent.AddressChanged _,
                    OrderEvent.OrderShipped _,
                    OrderEvent.ShipmentWithdrawn _,
                    OrderEvent.OrderDelivered _,
                    OrderEvent.DeliveryWithdrawn _,
                    OrderEvent.OrderReady _,
                    OrderEvent.ReadinessWithdrawn _,
                    OrderEvent.WithdrawalRequested _,
                    OrderEvent.WithdrawalEnded _,
                    OrderEvent.OrderCollected _,
                    OrderEvent.OrderRefunded _ ->
                    true;
            case OrderEvent.OrderPlaced _,
                    OrderEvent.PaymentExtended _,
                    OrderEvent.PaymentPageOpened _,
                    OrderEvent.OrderReduced _,
                    OrderEvent.OrderAddedToBox _,
                    OrderEvent.StoreMoved _,
                    OrderEvent.RefundFailed _,
                    OrderEvent.PaymentDisputed _,
                    OrderEvent.PaymentMethodChosen _,
                    OrderEvent.MoneyRecorded _,
                    OrderEvent.PaymentRequestRevised _,
                    OrderEvent.OrderUpdated _,
                    OrderEvent.PaymentChargedBack _ ->
                    false;
        };
    }

    static MailContent reminderOf(OrderEvent.OrderReady ready) {
        return ready(ready, true);
    }

    static MailContent reminderOf(OrderOutcome.OrderCompleted completed) {
        return new OrderMail.PaymentReminder(completed.orderId(), completed.paymentDueAt());
    }

    static MailContent reminderOf(OrderEvent.PaymentMethodChosen choice) {
        return new OrderMail.OfflinePaymentReminder(
                choice.orderId(),
                choice.way() == PaymentMethod.TRANSFER,
                choice.paymentDueAt(),
                choice.code());
    }

    private static MailContent instructions(OrderEvent.PaymentMethodChosen choice) {
        return new OrderMail.PaymentInstructions(
                choice.orderId(),
                choice.way() == PaymentMethod.TRANSFER,
                new Amount(choice.amount()),
                choice.paymentDueAt(),
                choice.code(),
                choice.storeName(),
                choice.storeAddress(),
                choice.storeHours());
    }

    private static MailContent revised(OrderEvent.PaymentRequestRevised request) {
        return new OrderMail.PaymentRequestRevised(
                request.orderId(),
                request.way(),
                request.amount() > 0 ? new Amount(request.amount()) : null,
                request.paymentDueAt(),
                request.code(),
                request.newAccount());
    }

    /// The expected amount needs no mail of its own, because the contract confirms it.
    private static @Nullable ToCustomer moneyRecorded(OrderEvent.MoneyRecorded money) {
        var mail =
                new OrderMail.MoneyRecorded(
                        money.orderId(),
                        money.kind() == OrderEvent.MoneyRecorded.Kind.GIVEN_BACK,
                        money.kind() == OrderEvent.MoneyRecorded.Kind.WITHDRAWN,
                        new Amount(money.amount()),
                        money.missing() > 0 ? new Amount(money.missing()) : null,
                        money.surplus() > 0 ? new Amount(money.surplus()) : null,
                        money.movedTo());
        return mail.isReceived()
                        && money.missing() == 0
                        && money.surplus() == 0
                        && money.movedTo() == null
                ? null
                : new ToCustomer(money.customerId(), mail);
    }

    private static MailContent ready(OrderEvent.OrderReady order, boolean reminder) {
        return new FulfilmentMail.OrderReady(
                order.orderId(),
                order.code(),
                order.storeName(),
                order.storeAddress(),
                order.storeHours(),
                order.collectBy(),
                reminder,
                order.extended());
    }

    private static MailContent accepted(OrderOutcome.OrderCompleted completed) {
        return new OrderAccepted(
                completed.orderId(),
                lines(completed.lines()),
                completed.couponCode(),
                new Amount(completed.subtotal()),
                new Amount(completed.discount()),
                new Amount(completed.total()),
                completed.paymentDueAt(),
                completed.servedFromQueue(),
                null,
                completed.won());
    }

    private static OrderMail.OrderPaid.Contract contract(Purchase purchase) {
        var vat = purchase.vat();
        return new OrderMail.OrderPaid.Contract(
                lines(purchase.lines()),
                new Amount(purchase.discount()),
                amountIfAny(purchase.deliveryCost()),
                purchase.storeName(),
                purchase.storeAddress(),
                purchase.toAddress(),
                purchase.termsVersion(),
                withoutLink(purchase.deliveryAddress()),
                purchase.replaces(),
                purchase.withdrawalDays(),
                vat == null
                        ? null
                        : new OrderMail.OrderPaid.Vat(vat.percent(), new Amount(vat.amount())));
    }

    private static List<Line> lines(List<PricedLine> lines) {
        return lines.stream().map(OrderMails::line).toList();
    }

    private static Line line(PricedLine line) {
        return new Line(
                line.title(), new Amount(line.unitPrice()), line.quantity(), line.packSize());
    }

    private static @Nullable Amount amountIfAny(@Nullable Long units) {
        return units == null ? null : new Amount(units);
    }

    private static MailContent ended(
            OrderOutcome.OrderCanceled canceled, @Nullable Instant missed) {
        if (Boolean.TRUE.equals(canceled.replacement())) {
            return new OrderMail.ReplacementCanceled(
                    canceled.orderId(),
                    canceled.reason() == CancelReason.STOCK_OUT,
                    missed,
                    canceled.message());
        }
        return switch (canceled.reason()) {
            case STOCK_OUT -> new OrderMail.OutOfStock(canceled.orderId(), canceled.shortages());
            case PAYMENT_TIMEOUT -> new OrderMail.OrderTimedOut(canceled.orderId(), missed);
            // An unknown product does not get the out-of-stock mail, because it will not come back
            // into stock and has no quantity to report.
            case PRODUCT_NOT_FOUND,
                    COUPON_REJECTED,
                    CUSTOMER_REQUEST,
                    OPERATOR,
                    INELIGIBLE,
                    OVERDUE,
                    STOCK_LOST,
                    SOLD_AT_COUNTER,
                    WAIT_EXPIRED ->
                    new OrderMail.OrderCanceled(
                            canceled.orderId(),
                            canceled.reason(),
                            canceled.couponProblem(),
                            missed,
                            canceled.message());
        };
    }

    record ToCustomer(CustomerId customer, MailContent content) {}
}
