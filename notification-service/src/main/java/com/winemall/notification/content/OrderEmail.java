package com.winemall.notification.content;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.QuietHours;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Emails to a customer about placing an order, paying for it, and refunds.
@JsonInclude(NON_NULL)
public sealed interface OrderEmail extends EmailContent.AboutOrder {

    /// @param paymentDueAt the last moment to pay
    /// @param reservedAfterWait whether the order had to wait for stock
    /// @param won true if the order was won in a ballot, and otherwise absent
    record PaymentRequest(
            OrderId orderId,
            List<Line> lines,
            @Nullable PromoCode promoCode,
            Amount subtotal,
            Amount discount,
            Amount total,
            Instant paymentDueAt,
            boolean reservedAfterWait,
            @Nullable Boolean won,
            @Nullable List<Discounted.Saving> savings)
            implements OrderEmail, Discounted {

        public PaymentRequest {
            lines = List.copyOf(lines);
        }

        @Override
        public EmailKind kind() {
            return reservedAfterWait ? EmailKind.RESERVED_AFTER_WAIT : EmailKind.PAYMENT_REQUEST;
        }

        /// Returns the time that is left to pay if the customer may be away, because the order was
        /// backordered or the payment window is long. It is never stored, because the email may be
        /// delayed or retried.
        public @Nullable Duration timeToPayAt(Instant now) {
            var remaining = Duration.between(now, paymentDueAt);
            return remaining.isPositive() && (reservedAfterWait || QuietHours.isLong(remaining))
                    ? remaining
                    : null;
        }

        /// Whether the promo code could no longer be used when stock was reserved for the order, so
        /// that the price is higher than expected.
        public boolean isPromoCodeLost() {
            return promoCode != null && otherDiscount() == null;
        }

        public boolean isDiscounted() {
            return discount.units() > 0;
        }

        public @Nullable Amount deliveryCost() {
            long cost = total.units() - subtotal.units() + discount.units();
            return cost > 0 ? new Amount(cost) : null;
        }
    }

    record OutOfStock(OrderId orderId, List<Shortage> shortages) implements OrderEmail {

        public OutOfStock {
            shortages = List.copyOf(shortages);
        }
    }

    /// The email for every reason except missing stock and a missed payment deadline. It does not
    /// quote the customer's own note, because the address may be another person's and the note
    /// could contain a link.
    ///
    /// @param notCollectedBy the pick-up deadline, if the customer missed it
    /// @param message the staff message to the customer
    record OrderCanceled(
            OrderId orderId,
            CancelReason reason,
            @Nullable PromoCodeProblem promoCodeProblem,
            @Nullable Instant notCollectedBy,
            @Personal @Nullable String message)
            implements OrderEmail {}

    /// The customer has neither placed nor paid this order, so the emails about other ended orders
    /// would mislead.
    ///
    /// @param outOfStock whether the last bottles went before the replacement could reserve them
    /// @param notCollectedBy the pick-up deadline, if the customer missed it
    /// @param message the staff message to the customer
    record ReplacementCanceled(
            OrderId orderId,
            boolean outOfStock,
            @Nullable Instant notCollectedBy,
            @Personal @Nullable String message)
            implements OrderEmail {}

    /// @param paymentDueAt the payment deadline, or null if the customer was never notified of it
    record OrderTimedOut(OrderId orderId, @Nullable Instant paymentDueAt) implements OrderEmail {}

    /// It names no amount, because that changes with the delivery, the box and cancelled bottles
    /// while the reminder waits.
    record PaymentReminder(OrderId orderId, Instant paymentDueAt) implements OrderEmail {

        public TimeOfDay dueTime() {
            return new TimeOfDay(paymentDueAt);
        }
    }

    /// Says how to pay at pick-up or by transfer. The template takes the bank account from the
    /// settings.
    ///
    /// @param code the pick-up code; null for a transfer, as are the store details
    record PaymentInstructions(
            OrderId orderId,
            boolean byTransfer,
            Amount amount,
            Instant paymentDueAt,
            @Nullable String code,
            @Nullable LocalizedText storeName,
            @Nullable LocalizedText storeAddress,
            @Nullable LocalizedText storeHours,
            List<Line> lines)
            implements OrderEmail, RequestToPay {

        @Override
        public boolean requestsTransfer() {
            return byTransfer;
        }
    }

    /// Replaces all earlier requests to pay an order.
    ///
    /// @param amount the amount due; absent if nothing is left to pay
    /// @param paymentDueAt the payment deadline; null for a paid order with a balance due
    /// @param code the pick-up code, if any
    /// @param newAccount the new bank account, if it changed. It overrides the settings, whose read
    ///   model in this service may be stale
    /// @param afterOutage true if the deadline has moved because the shop could not take payments,
    ///   and otherwise absent
    record PaymentRequestRevised(
            OrderId orderId,
            PaymentMethod method,
            @Nullable Amount amount,
            @Nullable Instant paymentDueAt,
            @Nullable String code,
            @Nullable TransferAccount newAccount,
            @Nullable Boolean afterOutage)
            implements OrderEmail, RequestToPay {

        @Override
        public boolean requestsTransfer() {
            return isByTransfer() && amount != null;
        }

        public boolean isOnline() {
            return method == PaymentMethod.PROVIDER;
        }

        public boolean isByTransfer() {
            return method == PaymentMethod.TRANSFER;
        }

        public boolean isAtPickup() {
            return method == PaymentMethod.AT_PICKUP;
        }
    }

    /// It does not name the store, because that can change while the reminder waits.
    ///
    /// @param code the pick-up code; absent for a transfer
    /// @param amount the balance to transfer, kept current by `OrderReminderRepository`; null for
    ///   payment at pick-up
    record OfflinePaymentReminder(
            OrderId orderId,
            boolean byTransfer,
            Instant paymentDueAt,
            @Nullable String code,
            @Nullable Amount amount)
            implements OrderEmail, RequestToPay {

        @Override
        public boolean requestsTransfer() {
            return byTransfer;
        }
    }

    /// Staff have received an unexpected amount, refunded money, or withdrawn an entry.
    ///
    /// @param missing the balance due, if any
    /// @param surplus the overpayment to refund, if any
    /// @param movedTo the new order that the money pays for, if it came too late for this one
    /// @param paidTwice true if the refund returns an online payment for an order paid offline
    record OfflinePaymentRecorded(
            OrderId orderId,
            boolean refunded,
            boolean corrected,
            Amount amount,
            @Nullable Amount missing,
            @Nullable Amount surplus,
            @Nullable OrderId movedTo,
            @Nullable Boolean paidTwice)
            implements OrderEmail {

        public boolean isReceived() {
            return !refunded && !corrected;
        }
    }

    /// The contract in writing, which the law demands by the time the customer has the wine.
    ///
    /// @param units the bottles of all lines
    /// @param invoiceNumber the number of the enclosed invoice; null if it was not ready in time
    /// @param attachedInvoice the ID of that invoice, as in [InvoiceIssued]
    record OrderPaid(
            OrderId orderId,
            int units,
            Amount total,
            Instant paidAt,
            Contract contract,
            @Nullable String invoiceNumber,
            @Nullable UUID attachedInvoice)
            implements OrderEmail {

        public OrderPaid(
                OrderId orderId, int units, Amount total, Instant paidAt, Contract contract) {
            this(orderId, units, total, paidAt, contract, null, null);
        }

        public @Nullable OrderId replacedOrder() {
            return contract.replaces();
        }

        /// The tax that the total includes.
        ///
        /// @param export true if the purchase is exported, and so includes none; else absent
        public record Vat(BigDecimal percent, Amount amount, @Nullable Boolean export) {}

        /// @param text what the customer wrote; null if the email must not show it
        @JsonInclude(NON_NULL)
        public record GiftMessage(@Personal @Nullable String text) {}

        /// @param deliveryCost the delivery cost; absent if none was charged
        /// @param storeName the pick-up location; null if the order is shipped or staff decide
        /// @param toAddress whether it is sent to the address in the order
        /// @param termsVersion the version of the terms that the customer was shown
        /// @param deliveryAddress the delivery address; null if there is none or the email must not
        ///   show it
        /// @param replaces the order whose bottles this one replaces at no charge
        /// @param withdrawalDays the return period, in days
        /// @param vat the included VAT; null if no rate was set
        @JsonInclude(NON_NULL)
        public record Contract(
                List<Line> lines,
                Amount discount,
                @Nullable Amount deliveryCost,
                @Nullable LocalizedText storeName,
                @Nullable LocalizedText storeAddress,
                boolean toAddress,
                @Nullable String termsVersion,
                @Personal @Nullable String deliveryAddress,
                @Nullable OrderId replaces,
                int withdrawalDays,
                @Nullable Vat vat,
                @Nullable List<Discounted.Saving> savings,
                @Nullable PromoCode promoCode,
                @Nullable GiftMessage giftMessage)
                implements Discounted {

            public Contract {
                lines = List.copyOf(lines);
            }

            public Days withdrawalPeriod() {
                return new Days(withdrawalDays);
            }
        }
    }

    /// @param settlement how staff paid it; absent if the payment provider did
    /// @param message the staff message to the customer
    /// @param removed the wines that are refunded
    /// @param kept the wines that the order still has
    /// @param repriced the amount withheld because the remaining items cost more
    /// @param deduction the amount that staff withheld
    /// @param delivery the part of the amount that is for the delivery
    /// @param bought the wines that were paid for
    /// @param repricing the reasons for `repriced`
    /// @param awaited the wines that the customer has yet to return
    /// @param notReceived the wines that were missing from a return that is now closed
    /// @param invoiceNumber the number of the enclosed credit note; null if there is none, or it
    ///   was not ready in time
    /// @param attachedInvoice the ID of that credit note, as in [InvoiceIssued]
    record OrderRefunded(
            OrderId orderId,
            Amount amount,
            @Personal(placeholder = "…") @Nullable String settlement,
            @Personal @Nullable String message,
            List<Line> removed,
            List<Line> kept,
            @Nullable Amount repriced,
            @Nullable Amount deduction,
            @Nullable Amount delivery,
            List<Line> bought,
            @Nullable RepricingReasons repricing,
            @Nullable List<Line> awaited,
            @Nullable List<Line> notReceived,
            @Nullable String invoiceNumber,
            @Nullable UUID attachedInvoice)
            implements OrderEmail {}

    /// A refund that an [OrderRefunded] has confirmed did not reach the customer.
    record RefundReturned(OrderId orderId, Amount amount) implements OrderEmail {}

    /// Brings an invoice or a credit note.
    ///
    /// @param corrects the number of the invoice that this document corrects or replaces
    /// @param attachedInvoice the document's id. `EmailClaimRepository` leaves it out for a free
    ///   order of an unconfirmed address, and the email then has no attachment
    record InvoiceIssued(
            OrderId orderId,
            String number,
            boolean creditNote,
            Amount total,
            @Nullable String corrects,
            @Nullable UUID attachedInvoice)
            implements OrderEmail {}
}
