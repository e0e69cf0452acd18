package com.winemall.notification.order;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.Purchase;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.FulfilmentMail;
import com.winemall.notification.content.Line;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.OrderMail;
import com.winemall.notification.content.StaffMail;
import java.text.Normalizer;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Pure functions from the events of orders to the content of mails.
final class OrderMailFactory {

    private static final Pattern LINK =
            Pattern.compile("[:@]|[\\p{L}\\p{N}]\\p{Cf}*[.。]\\p{Cf}*[\\p{L}\\p{N}]");

    private OrderMailFactory() {}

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
                                    it.orderId(),
                                    it.byStaff(),
                                    withoutLink(it.deliveryAddress()),
                                    it.storeName(),
                                    it.storeAddress()));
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
                    OrderEvent.OrderAdjusted _,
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

    static MailContent reminderOf(OrderEvent.OrderReady ready) {
        return ready(ready, true);
    }

    static MailContent reminderOf(OrderEvent.PaymentMethodChosen choice) {
        boolean byTransfer = choice.method() == PaymentMethod.TRANSFER;
        return new OrderMail.OfflinePaymentReminder(
                choice.orderId(),
                byTransfer,
                choice.paymentDueAt(),
                choice.code(),
                byTransfer ? new Amount(choice.amount()) : null);
    }

    private static MailContent instructions(OrderEvent.PaymentMethodChosen choice) {
        return new OrderMail.PaymentInstructions(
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

    private static MailContent revised(OrderEvent.PaymentRequestRevised request) {
        return new OrderMail.PaymentRequestRevised(
                request.orderId(),
                request.method(),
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
                        : new OrderMail.OrderPaid.Vat(
                                vat.percent(), new Amount(vat.amount()), vat.export()));
    }

    static List<Line> lines(List<PricedLine> lines) {
        return lines.stream().map(OrderMailFactory::line).toList();
    }

    private static Line line(PricedLine line) {
        return new Line(
                line.title(), new Amount(line.unitPrice()), line.quantity(), line.packSize());
    }

    private static @Nullable Amount amountIfAny(@Nullable Long units) {
        return units == null ? null : new Amount(units);
    }

    record ToCustomer(CustomerId customer, MailContent content) {}
}
