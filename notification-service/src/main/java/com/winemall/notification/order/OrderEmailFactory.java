package com.winemall.notification.order;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.Discounted;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.FulfilmentEmail;
import com.winemall.notification.content.Line;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.content.RepricingReasons;
import com.winemall.notification.content.StaffEmail;
import com.winemall.notification.email.OrderReminderRepository;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Pure functions from the events of orders to the content of emails.
final class OrderEmailFactory {

    private static final Pattern LINK =
            Pattern.compile("[:@]|[\\p{L}\\p{N}]\\p{Cf}*[.。]\\p{Cf}*[\\p{L}\\p{N}]");

    /// Unlike [#LINK], this does not match smileys, dates and times.
    private static final Pattern LINK_IN_PROSE =
            Pattern.compile("[\\p{L}\\p{N}]\\p{Cf}*[.。:@]\\p{Cf}*[\\p{L}/]|\\d(\\.\\d{1,3}){3}");

    private OrderEmailFactory() {}

    /// @return null if there is no email about this event
    static @Nullable ToCustomer emailOf(OrderEvent event) {
        return switch (event) {
            case OrderEvent.OrderPaid it ->
                    new ToCustomer(
                            it.customerId(),
                            new OrderEmail.OrderPaid(
                                    it.orderId(),
                                    it.bottles().count(),
                                    new Amount(it.total()),
                                    it.paidAt(),
                                    contract(it.purchase())));
            case OrderEvent.PaymentMethodChosen it ->
                    new ToCustomer(it.customerId(), instructions(it));
            case OrderEvent.PaymentRequestRevised it ->
                    new ToCustomer(it.customerId(), revised(it));
            case OrderEvent.OfflinePaymentRecorded it -> offlinePaymentRecorded(it);
            case OrderEvent.OrderRefunded it ->
                    new ToCustomer(
                            it.customerId(),
                            new OrderEmail.OrderRefunded(
                                    it.orderId(),
                                    new Amount(it.amount()),
                                    it.settlement(),
                                    it.message(),
                                    lines(it.removed()),
                                    lines(it.kept()),
                                    amountIfAny(it.repriced()),
                                    amountIfAny(it.deduction()),
                                    amountIfAny(it.delivery()),
                                    lines(Objects.requireNonNullElse(it.bought(), List.of())),
                                    RepricingReasons.of(it.repricing()),
                                    linesIfAny(it.awaited()),
                                    linesIfAny(it.notReceived()),
                                    null,
                                    null));
            case OrderEvent.RefundFailed it -> refundReturned(it);
            case OrderEvent.OrderShipped it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentEmail.OrderShipped(
                                    it.orderId(),
                                    it.carrier(),
                                    it.corrected(),
                                    it.parcels(),
                                    lines(it.lines())));
            case OrderEvent.AddressChanged it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentEmail.AddressChanged(
                                    it.orderId(),
                                    it.byStaff(),
                                    withoutLink(it.deliveryAddress()),
                                    it.storeName(),
                                    it.storeAddress()));
            case OrderEvent.ShipmentUndone it ->
                    new ToCustomer(
                            it.customerId(), new FulfilmentEmail.ShipmentUndone(it.orderId()));
            case OrderEvent.PickupStoreRelocated it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentEmail.PickupStoreRelocated(
                                    it.orderId(),
                                    it.storeName(),
                                    it.storeAddress(),
                                    it.storeHours()));
            case OrderEvent.ReadinessUndone it ->
                    new ToCustomer(
                            it.customerId(), new FulfilmentEmail.ReadinessUndone(it.orderId()));
            case OrderEvent.WithdrawalRequested it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentEmail.WithdrawalConfirmed(
                                    it.orderId(),
                                    line(it.line()),
                                    it.requestedAt(),
                                    it.reason() != null && it.reason().isMerchantFault()
                                            ? it.reason()
                                            : null,
                                    amountIfAny(it.refund()),
                                    RepricingReasons.of(it.repricing()),
                                    linesIfAny(it.moreLines()),
                                    it.inShop()));
            case OrderEvent.WithdrawalEnded it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentEmail.WithdrawalEnded(
                                    it.orderId(),
                                    line(it.line()),
                                    it.rejected(),
                                    it.message(),
                                    it.received(),
                                    RepricingReasons.of(it.repricing()),
                                    amountIfAny(it.deduction()),
                                    linesIfAny(it.moreLines())));
            case OrderEvent.OrderReady it -> new ToCustomer(it.customerId(), ready(it, false));
            case OrderEvent.OrderCollected it ->
                    new ToCustomer(
                            it.customerId(),
                            new FulfilmentEmail.OrderCollected(it.orderId(), it.collectedAt()));
            case OrderEvent.OrderPlaced _,
                    OrderEvent.PaymentExtended _,
                    OrderEvent.PaymentPageOpened _,
                    OrderEvent.PaymentAuthorized _,
                    OrderEvent.PaymentTimedOut _,
                    OrderEvent.OrderCancelRequested _,
                    OrderEvent.OrderAdjusted _,
                    OrderEvent.OrderDelivered _,
                    OrderEvent.DeliveryUndone _,
                    OrderEvent.OrderAddedToBox _,
                    OrderEvent.OrderClaimed _,
                    OrderEvent.OrderEmailCorrected _,
                    OrderEvent.PaymentDisputed _,
                    OrderEvent.OrderUpdated _,
                    OrderEvent.PaymentChargedBack _ ->
                    null;
        };
    }

    /// Only a customer who was told of the refund needs the correction.
    private static @Nullable ToCustomer refundReturned(OrderEvent.RefundFailed failed) {
        return failed.wasConfirmed()
                ? new ToCustomer(
                        failed.customerId(),
                        new OrderEmail.RefundReturned(
                                failed.orderId(), new Amount(failed.amount())))
                : null;
    }

    /// @return null if the merchant has nothing to do about this event
    static @Nullable EmailContent forMerchant(OrderEvent event) {
        if (event instanceof OrderEvent.RefundFailed it) {
            return new StaffEmail.RefundFailed(it.orderId(), new Amount(it.amount()), it.reason());
        }
        return event instanceof OrderEvent.PaymentDisputed it
                ? new StaffEmail.PaymentDisputed(
                        it.orderId(),
                        new Amount(it.amount()),
                        it.reason(),
                        it.respondBy(),
                        it.refundable())
                : null;
    }

    static EmailContent newOrder(OrderEvent.OrderPaid paid) {
        var purchase = paid.purchase();
        var total = new Amount(paid.total());
        return new StaffEmail.NewOrder(
                paid.orderId(),
                total,
                lines(purchase.lines()),
                purchase.storeName(),
                purchase.toAddress());
    }

    /// Null if email clients could turn a part into a link: customers type the address themselves,
    /// and may have signed up with another person's mailbox.
    private static @Nullable String withoutLink(@Nullable String address) {
        return address == null
                        || LINK.matcher(Normalizer.normalize(address, Normalizer.Form.NFKC)).find()
                ? null
                : address;
    }

    /// Like an address, a gift message is left out if it could become a link.
    private static OrderEmail.OrderPaid.@Nullable GiftMessage giftMessageOf(Purchase purchase) {
        var text = purchase.giftMessage();
        if (text == null) {
            return null;
        }
        boolean hasLink =
                LINK_IN_PROSE.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC)).find();
        return new OrderEmail.OrderPaid.GiftMessage(hasLink ? null : text);
    }

    static EmailContent reminderOf(OrderEvent.OrderReady ready) {
        return ready(ready, true);
    }

    static EmailContent reminderOf(OrderEvent.PaymentMethodChosen choice) {
        boolean byTransfer = choice.method() == PaymentMethod.TRANSFER;
        return new OrderEmail.OfflinePaymentReminder(
                choice.orderId(),
                byTransfer,
                choice.paymentDueAt(),
                choice.code(),
                byTransfer ? new Amount(choice.amount()) : null);
    }

    private static EmailContent instructions(OrderEvent.PaymentMethodChosen choice) {
        return new OrderEmail.PaymentInstructions(
                choice.orderId(),
                choice.method() == PaymentMethod.TRANSFER,
                new Amount(choice.amount()),
                choice.paymentDueAt(),
                choice.code(),
                choice.storeName(),
                choice.storeAddress(),
                choice.storeHours(),
                lines(choice.lines()));
    }

    static OrderReminderRepository.Revision revisionOf(OrderEvent.PaymentRequestRevised request) {
        long subtotal = request.lines().stream().mapToLong(PricedLine::amount).sum();
        return new OrderReminderRepository.Revision(
                request.orderId(),
                request.version(),
                Map.of(
                        "lines",
                        lines(request.lines()),
                        "subtotal",
                        new Amount(subtotal),
                        "discount",
                        new Amount(request.discount()),
                        "savings",
                        Objects.requireNonNullElse(savings(request.savings()), List.of()),
                        "total",
                        new Amount(request.amount()),
                        "paymentDueAt",
                        Objects.requireNonNull(request.paymentDueAt())));
    }

    private static EmailContent revised(OrderEvent.PaymentRequestRevised request) {
        return new OrderEmail.PaymentRequestRevised(
                request.orderId(),
                request.method(),
                request.amount() > 0 ? new Amount(request.amount()) : null,
                request.paymentDueAt(),
                request.code(),
                request.newAccount(),
                request.afterOutage());
    }

    /// The amount that pays the order needs no email of its own, because the contract confirms it.
    private static @Nullable ToCustomer offlinePaymentRecorded(
            OrderEvent.OfflinePaymentRecorded money) {
        var email =
                new OrderEmail.OfflinePaymentRecorded(
                        money.orderId(),
                        money.kind() == OrderEvent.OfflinePaymentRecorded.Kind.REPAID,
                        money.kind() == OrderEvent.OfflinePaymentRecorded.Kind.WITHDRAWN,
                        new Amount(money.amount()),
                        money.missing() > 0 ? new Amount(money.missing()) : null,
                        money.surplus() > 0 ? new Amount(money.surplus()) : null,
                        money.movedTo(),
                        money.paidTwice());
        return email.isReceived()
                        && money.missing() == 0
                        && money.surplus() == 0
                        && money.movedTo() == null
                        && money.balanceSettled() == null
                ? null
                : new ToCustomer(money.customerId(), email);
    }

    private static EmailContent ready(OrderEvent.OrderReady order, boolean reminder) {
        return new FulfilmentEmail.OrderReady(
                order.orderId(),
                order.code(),
                order.storeName(),
                order.storeAddress(),
                order.storeHours(),
                order.collectBy(),
                reminder,
                order.extended());
    }

    private static OrderEmail.OrderPaid.Contract contract(Purchase purchase) {
        var vat = purchase.vat();
        return new OrderEmail.OrderPaid.Contract(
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
                        : new OrderEmail.OrderPaid.Vat(
                                vat.percent(), new Amount(vat.amount()), vat.export()),
                savings(purchase.savings()),
                purchase.promoCode(),
                giftMessageOf(purchase));
    }

    static @Nullable List<Discounted.Saving> savings(@Nullable List<NamedSaving> savings) {
        return savings == null || savings.isEmpty()
                ? null
                : savings.stream()
                        .map(it -> new Discounted.Saving(it.name(), new Amount(it.amount())))
                        .toList();
    }

    static List<Line> lines(List<PricedLine> lines) {
        return lines.stream().map(OrderEmailFactory::line).toList();
    }

    private static Line line(PricedLine line) {
        var contents = line.contents();
        return new Line(
                line.title(),
                new Amount(line.unitPrice()),
                line.quantity(),
                line.packSize(),
                contents == null
                        ? null
                        : contents.stream()
                                .map(it -> new Line.CaseWine(it.title(), it.quantity()))
                                .toList(),
                line.caseName());
    }

    private static @Nullable List<Line> linesIfAny(@Nullable List<PricedLine> lines) {
        return lines == null ? null : lines(lines);
    }

    private static @Nullable Amount amountIfAny(@Nullable Long units) {
        return units == null ? null : new Amount(units);
    }

    record ToCustomer(CustomerId customer, EmailContent content) {}
}
