package com.winemall.contracts.order;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.Repricing;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An order event, published by order-service.
public sealed interface OrderEvent extends Message {

    OrderId orderId();

    /// The order's version after this event. Consumers ignore events that are not newer.
    long version();

    @Override
    default String key() {
        return orderId().toString();
    }

    /// A customer placed an order. The saga decides whether it can be paid.
    ///
    /// @param paymentWindow the time to pay, counted from the payment request
    /// @param unattendedPaymentWindow the time to pay if the order was backordered
    /// @param waitUntil when the order leaves the backorder queue without stock
    /// @param mailboxHash the keyed hash of the customer's confirmed mailbox, by which a discount
    ///   code counts its uses per customer; absent without a promo code or a confirmed address
    /// @param delivery the delivery rate, fixed when the order is placed; absent if the order is
    ///   not shipped or delivery is free
    /// @param zone the shop's time zone, such as Asia/Seoul; a window of an hour or more never ends
    ///   at night there
    /// @param won true if the order was won in a ballot, and otherwise absent
    /// @param priceRequest absent unless the order can get an automatic discount or has a promo
    ///   code
    /// @param agreedPriceTerms the price terms of the lapsed order that this one reinstates;
    ///   otherwise absent
    /// @param unattended true if the order was placed while its customer may be away, and otherwise
    ///   absent
    @RecordBuilder
    record OrderPlaced(
            OrderId orderId,
            long version,
            CustomerId customerId,
            List<OrderLine> lines,
            @Nullable PromoCode promoCode,
            @Nullable String mailboxHash,
            WhenOutOfStock whenOutOfStock,
            @Nullable SaleId saleId,
            Duration paymentWindow,
            Duration unattendedPaymentWindow,
            Instant waitUntil,
            Instant placedAt,
            @Nullable DeliveryRate delivery,
            String zone,
            @Nullable Boolean won,
            @Nullable PriceRequest priceRequest,
            @Nullable PriceTerms agreedPriceTerms,
            @Nullable Boolean unattended)
            implements OrderEvent, OrderEventOrderPlacedBuilder.With {
        public OrderPlaced {
            lines = List.copyOf(lines);
        }

        /// Returns whether this is a replacement order. No other order has an agreed price of 0.
        public boolean replacesEarlierOrder() {
            return lines.stream().anyMatch(line -> Objects.equals(line.unitPrice(), 0L));
        }
    }

    /// The owner of a guest's email address added the guest's order to their account, or the guest
    /// took it back.
    ///
    /// @param customerId the customer who owns the order from now on
    record OrderClaimed(OrderId orderId, long version, CustomerId customerId, Instant claimedAt)
            implements OrderEvent {}

    /// The email address of the order's guest was corrected. If the order is ready for pick-up, an
    /// `OrderReady` with a new code follows. The saga does not read this event.
    ///
    /// @param customerVersion the version of the guest that has the new address
    record OrderEmailCorrected(
            OrderId orderId,
            long version,
            CustomerId customerId,
            long customerVersion,
            Instant correctedAt)
            implements OrderEvent {}

    /// The payment deadline was extended.
    ///
    /// @param paymentDueAt the new deadline
    record PaymentExtended(OrderId orderId, long version, Instant paymentDueAt)
            implements OrderEvent {}

    /// The customer has gone to the payment provider's page, which postpones the payment request
    /// email. The order keeps its status, and the saga does not read this event.
    ///
    /// @param paymentDueAt the payment deadline
    record PaymentPageOpened(OrderId orderId, long version, Instant openedAt, Instant paymentDueAt)
            implements OrderEvent {}

    /// The customer will pay at pick-up or by transfer. Resent if the customer changes the payment
    /// method.
    ///
    /// @param amount the outstanding balance, in minor units
    /// @param code the pick-up code shown by the customer at the counter; it and the store are
    ///   absent for a transfer
    /// @param lines the reserved lines
    record PaymentMethodChosen(
            OrderId orderId,
            long version,
            CustomerId customerId,
            PaymentMethod method,
            long amount,
            Instant paymentDueAt,
            @Nullable String code,
            @Nullable LocalizedText storeName,
            @Nullable LocalizedText storeAddress,
            @Nullable LocalizedText storeHours,
            Instant chosenAt,
            List<PricedLine> lines)
            implements OrderEvent {
        public PaymentMethodChosen {
            lines = List.copyOf(lines);
        }
    }

    /// The amount, the deadline or the bank account differs from what the customer was last asked
    /// to pay. The saga does not read this event.
    ///
    /// @param amount the outstanding balance, in minor units; 0 if a paid order is no longer
    ///   underpaid
    /// @param paymentDueAt the payment deadline; absent for a paid order with an outstanding
    ///   balance
    /// @param code the pick-up code shown by the customer at the counter, if the order has one
    /// @param newAccount the new bank account; present only if it has changed
    /// @param lines the order's remaining lines
    /// @param discount the discount on these lines, in minor units
    /// @param savings the automatic discounts and the savings of mixed cases, which are part of
    ///   `discount`; absent if there are none
    /// @param afterOutage true if the deadline has moved because the shop could not take payments,
    ///   and otherwise absent
    record PaymentRequestRevised(
            OrderId orderId,
            long version,
            CustomerId customerId,
            PaymentMethod method,
            long amount,
            @Nullable Instant paymentDueAt,
            @Nullable String code,
            @Nullable TransferAccount newAccount,
            Instant revisedAt,
            List<PricedLine> lines,
            long discount,
            @Nullable List<NamedSaving> savings,
            @Nullable Boolean afterOutage)
            implements OrderEvent {
        public PaymentRequestRevised {
            lines = List.copyOf(lines);
        }
    }

    /// The order has changed in a way that no other message reports, for example because it was
    /// packed or put on hold. It only causes a webhook, and the saga does not read it.
    record OrderUpdated(OrderId orderId, long version, Instant updatedAt) implements OrderEvent {}

    /// Staff recorded an offline payment transaction or reversed such an entry, or an online
    /// payment for the same order was returned. Amounts are in minor units.
    ///
    /// @param missing the outstanding balance afterwards
    /// @param surplus the overpayment that staff must refund afterwards
    /// @param by the name of the staff member; empty if the order was paid twice
    /// @param movedTo the new order to which this lapsed order's payment was moved; otherwise
    ///   absent
    /// @param balanceSettled true if the money leaves no balance, but no `OrderPaid` confirms it;
    ///   otherwise absent
    /// @param paidTwice true if the provider has returned an online payment for an order that was
    ///   paid offline; otherwise absent
    record OfflinePaymentRecorded(
            OrderId orderId,
            long version,
            CustomerId customerId,
            Kind kind,
            long amount,
            long missing,
            long surplus,
            String by,
            Instant recordedAt,
            @Nullable OrderId movedTo,
            @Nullable Boolean balanceSettled,
            @Nullable Boolean paidTwice)
            implements OrderEvent {

        /// Creates the event about money that stays with its order.
        public OfflinePaymentRecorded(
                OrderId orderId,
                long version,
                CustomerId customerId,
                Kind kind,
                long amount,
                long missing,
                long surplus,
                String by,
                Instant recordedAt) {
            this(
                    orderId,
                    version,
                    customerId,
                    kind,
                    amount,
                    missing,
                    surplus,
                    by,
                    recordedAt,
                    null,
                    null,
                    null);
        }

        /// The kind of entry that staff made in the order's account.
        public enum Kind {
            RECEIVED,
            REPAID,
            WITHDRAWN
        }
    }

    /// The payment provider authorised the payment, or staff recorded it. The order is paid once
    /// the stock is committed.
    record PaymentAuthorized(OrderId orderId, long version, Instant authorizedAt)
            implements OrderEvent {}

    /// The payment was captured; the order will be shipped.
    ///
    /// @param units the sum over all lines, in which a case counts once
    /// @param total the order total in minor units
    /// @param repeated true if staff have withdrawn an earlier payment of the order; otherwise
    ///   absent
    record OrderPaid(
            OrderId orderId,
            long version,
            CustomerId customerId,
            int units,
            long total,
            Instant paidAt,
            Purchase purchase,
            @Nullable Boolean repeated)
            implements OrderEvent {

        /// Creates the event about the first payment of an order.
        public OrderPaid(
                OrderId orderId,
                long version,
                CustomerId customerId,
                int units,
                long total,
                Instant paidAt,
                Purchase purchase) {
            this(orderId, version, customerId, units, total, paidAt, purchase, null);
        }

        public Bottles bottles() {
            return Bottles.sum(purchase.lines(), PricedLine::bottles);
        }
    }

    /// The order was not paid in time. Its stock and coupon have to be released.
    record PaymentTimedOut(OrderId orderId, long version, Instant dueAt) implements OrderEvent {}

    /// The customer or an operator cancelled the order, or the payment could not be captured in
    /// time. Final: earlier and later messages about the order do not change it.
    ///
    /// @param reason the cancellation reason: CUSTOMER_REQUEST, OPERATOR, OVERDUE or
    ///   AMOUNT_MISMATCH. An order whose payment staff have withdrawn can also end with
    ///   PAYMENT_TIMEOUT or SOLD_AT_POS
    /// @param note the customer's or operator's comment
    /// @param writtenOff the refunded units that are not restocked; absent if there are none
    /// @param message the operator's message to the customer
    record OrderCancelRequested(
            OrderId orderId,
            long version,
            CancelReason reason,
            @Nullable String note,
            Instant requestedAt,
            @Nullable List<OrderLine> writtenOff,
            @Nullable String message)
            implements OrderEvent {

        /// Creates a request without a message for the customer.
        public OrderCancelRequested(
                OrderId orderId,
                long version,
                CancelReason reason,
                @Nullable String note,
                Instant requestedAt,
                @Nullable List<OrderLine> writtenOff) {
            this(orderId, version, reason, note, requestedAt, writtenOff, null);
        }
    }

    /// The order was partially cancelled or refunded, and continues with the remaining items. Sent
    /// again until the saga has published `OrderStockAdjusted`.
    ///
    /// @param removed the cancelled or refunded units; empty if only units that were written off
    ///   are for sale again
    /// @param remaining the remaining quantity of each wine
    /// @param total the remaining total, in minor units
    /// @param repriced the price increase of the remaining items, in minor units; absent if there
    ///   is none
    /// @param promoCodeLapsed whether the order has lost all of its discount in this way, so that
    ///   its coupon is to be returned
    /// @param repricing the reasons for `repriced`
    record OrderAdjusted(
            OrderId orderId,
            long version,
            CustomerId customerId,
            List<PricedLine> removed,
            List<AdjustedLine> remaining,
            long total,
            Instant adjustedAt,
            @Nullable Long repriced,
            boolean promoCodeLapsed,
            @Nullable Repricing repricing)
            implements OrderEvent {
        public OrderAdjusted {
            removed = List.copyOf(removed);
            remaining = List.copyOf(remaining);
        }
    }

    /// The delivery address, courier note or pick-up store of a paid order changed. An order that
    /// was ready for pick-up is being prepared again.
    ///
    /// @param byStaff whether staff made the change rather than the customer
    /// @param deliveryAddress the delivery or store address on one line, without name and phone
    /// @param storeName the store's name; pick-up only
    /// @param storeAddress the store's address; pick-up only
    record AddressChanged(
            OrderId orderId,
            long version,
            CustomerId customerId,
            boolean byStaff,
            Instant changedAt,
            String deliveryAddress,
            @Nullable LocalizedText storeName,
            @Nullable LocalizedText storeAddress)
            implements OrderEvent {}

    /// The order was handed to the carrier. Resent when a parcel is added.
    ///
    /// @param parcels all parcels of the order; at least one
    /// @param corrected whether an earlier event had the wrong carrier or tracking number
    /// @param lines the shipped lines
    record OrderShipped(
            OrderId orderId,
            long version,
            CustomerId customerId,
            String carrier,
            Instant shippedAt,
            boolean corrected,
            List<Parcel> parcels,
            List<PricedLine> lines)
            implements OrderEvent {
        public OrderShipped {
            parcels = List.copyOf(parcels);
            lines = List.copyOf(lines);
        }

        /// Returns the tracking number of the first parcel.
        public String trackingNumber() {
            return parcels.getFirst().trackingNumber();
        }
    }

    /// The order was not handed to the carrier after all, and is being prepared again.
    record ShipmentUndone(OrderId orderId, long version, CustomerId customerId, Instant withdrawnAt)
            implements OrderEvent {}

    /// The carrier delivered the order.
    record OrderDelivered(OrderId orderId, long version, CustomerId customerId, Instant deliveredAt)
            implements OrderEvent {}

    /// The delivery was recorded by mistake, and the order is still on its way.
    record DeliveryUndone(OrderId orderId, long version, CustomerId customerId, Instant withdrawnAt)
            implements OrderEvent {}

    /// The order's pick-up store has a new address.
    record PickupStoreRelocated(
            OrderId orderId,
            long version,
            CustomerId customerId,
            LocalizedText storeName,
            LocalizedText storeAddress,
            LocalizedText storeHours,
            Instant movedAt)
            implements OrderEvent {}

    /// The order was marked as ready by mistake, and is being prepared again. Its code is no longer
    /// valid.
    record ReadinessUndone(
            OrderId orderId, long version, CustomerId customerId, Instant withdrawnAt)
            implements OrderEvent {}

    /// The customer or staff have added this unpaid order to the box of a paid one, with which it
    /// shares the delivery cost.
    ///
    /// @param boxId the order with which the box began
    record OrderAddedToBox(
            OrderId orderId, long version, CustomerId customerId, OrderId boxId, Instant addedAt)
            implements OrderEvent {}

    /// The customer exercised the right of withdrawal for these units.
    ///
    /// @param reason the return reason; absent means a change of mind
    /// @param refund what this return adds to the refund of the earlier open ones, in minor units;
    ///   absent if the event is republished after the return was settled
    /// @param repricing why the refund is less than the price of the units; absent if it is not
    /// @param moreLines the other wines of the same request; absent if there are none
    /// @param inShop true if the order has not left the shop, so that there is nothing to return;
    ///   otherwise absent
    record WithdrawalRequested(
            OrderId orderId,
            long version,
            CustomerId customerId,
            PricedLine line,
            Instant requestedAt,
            @Nullable WithdrawalReason reason,
            @Nullable Long refund,
            @Nullable Repricing repricing,
            @Nullable List<PricedLine> moreLines,
            @Nullable Boolean inShop)
            implements OrderEvent {}

    /// A withdrawal has ended without a refund.
    ///
    /// @param rejected true if staff have ended it, and false if the customer keeps the wine
    /// @param message the reason that staff wrote for the customer
    /// @param received true if staff have taken the units back, and otherwise absent
    /// @param repricing the price increase of the remaining items that was withheld from the refund
    /// @param deduction the amount that staff withheld, in minor units; absent if there is none
    /// @param moreLines the other items that have ended with it; absent if there are none
    record WithdrawalEnded(
            OrderId orderId,
            long version,
            CustomerId customerId,
            PricedLine line,
            boolean rejected,
            @Nullable String message,
            Instant endedAt,
            @Nullable Boolean received,
            @Nullable Repricing repricing,
            @Nullable Long deduction,
            @Nullable List<PricedLine> moreLines)
            implements OrderEvent {}

    /// The order is ready for pick-up.
    ///
    /// @param code the pick-up code
    /// @param collectBy the pick-up deadline, after which the order is cancelled
    /// @param extended whether the order was ready before, and has a later `collectBy` now
    record OrderReady(
            OrderId orderId,
            long version,
            CustomerId customerId,
            String code,
            LocalizedText storeName,
            LocalizedText storeAddress,
            LocalizedText storeHours,
            Instant collectBy,
            Instant readyAt,
            boolean extended)
            implements OrderEvent {}

    /// The customer collected the order in the shop.
    record OrderCollected(OrderId orderId, long version, CustomerId customerId, Instant collectedAt)
            implements OrderEvent {}

    /// The customer received a refund.
    ///
    /// @param amount the refund amount in minor units
    /// @param settlement how staff paid it, in their words for the customer; absent if the payment
    ///   provider did
    /// @param message the staff message to the customer
    /// @param inFull whether the payment is now fully refunded
    /// @param removed the units that this refund is for, which are none if only the price was
    ///   lowered
    /// @param kept the units that the order still has, without `awaited`
    /// @param repriced the price increase described in `OrderAdjusted`, which is deducted from the
    ///   refund
    /// @param deduction the amount that staff chose not to refund for the removed units, in minor
    ///   units; absent if there is none
    /// @param delivery the part of the amount that is for the delivery; absent if there is none
    /// @param bought the units that were paid for; absent if the order still has all of them
    /// @param repricing the reasons for `repriced`
    /// @param awaited the units of a return that are neither received nor refunded; absent if there
    ///   are none
    /// @param notReceived the units that were missing when staff received and closed a return, and
    ///   are among `kept`; absent if there are none
    record OrderRefunded(
            OrderId orderId,
            long version,
            CustomerId customerId,
            long amount,
            Instant refundedAt,
            @Nullable String settlement,
            @Nullable String message,
            boolean inFull,
            List<PricedLine> removed,
            List<PricedLine> kept,
            @Nullable Long repriced,
            @Nullable Long deduction,
            @Nullable Long delivery,
            @Nullable List<PricedLine> bought,
            @Nullable Repricing repricing,
            @Nullable List<PricedLine> awaited,
            @Nullable List<PricedLine> notReceived)
            implements OrderEvent {
        public OrderRefunded {
            removed = List.copyOf(removed);
            kept = List.copyOf(kept);
            bought = bought == null ? null : List.copyOf(bought);
        }
    }

    /// The payment provider cannot make a refund. Staff have to settle it.
    ///
    /// @param amount the refund amount in minor units
    /// @param reason the reason given by the payment provider
    /// @param wasConfirmed whether `OrderRefunded` was sent for it before
    record RefundFailed(
            OrderId orderId,
            long version,
            CustomerId customerId,
            long amount,
            String reason,
            boolean wasConfirmed,
            Instant failedAt)
            implements OrderEvent {}

    /// The customer's bank disputes the payment. The order is not shipped meanwhile.
    ///
    /// @param amount the disputed amount in minor units
    /// @param reason the reason given by the payment provider
    /// @param respondBy the deadline for evidence; absent if the provider names none
    /// @param refundable true for an inquiry, which a refund can still close
    record PaymentDisputed(
            OrderId orderId,
            long version,
            long amount,
            String reason,
            @Nullable Instant respondBy,
            Instant disputedAt,
            @Nullable Boolean refundable)
            implements OrderEvent {}

    /// The customer's bank decided a dispute in the customer's favour and charged the payment back.
    ///
    /// @param amount the chargeback amount in minor units
    /// @param inFull whether nothing of the payment remains
    record PaymentChargedBack(
            OrderId orderId, long version, long amount, boolean inFull, Instant chargedBackAt)
            implements OrderEvent {}
}
