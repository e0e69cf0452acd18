package com.winemall.order.orders.web;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Titled;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.PurchaseVat;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.LineItem;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An order.
///
/// @param id the order ID
/// @param status the order status. `PENDING`: being processed. `BACKORDERED`: on backorder.
///   `NOTPAYED`: awaiting payment. `PAYING`: payment in progress. `PREPARING`: paid. `SHIPPING`:
///   shipped. `READY`: ready for pick-up
/// @param displayStatus the state to show. It is the `status`, or else `PACKED`, `ON_HOLD` (paid,
///   in the shop, and with a `hold` other than `POSTPONED`), `WITHDRAWN` (the customer has
///   withdrawn from all of it, and the shop has yet to settle that) or `REFUNDED`
/// @param actions what the caller can do with the order now
/// @param reason why the order ended without being fulfilled
/// @param items what to show of the order: each mixed case, and then the singles of each wine, with
///   what was refunded of them
/// @param lines the current line items, one for each wine. An ended order keeps its last items
/// @param bought all items that were paid for; present once any of them is cancelled or refunded
/// @param promoCode the order's promo code
/// @param subtotal the item total before discount and delivery, in minor units of the shop's
///   currency
/// @param discount the sum of all discounts, in minor units of the shop's currency
/// @param otherDiscount the part of `discount` that is not in `savings`: the promo code and
///   goodwill refunds, in minor units of the shop's currency
/// @param deliveryCost the delivery cost, in minor units of the shop's currency
/// @param total the order total, in minor units of the shop's currency
/// @param vat the VAT included in `total`, in minor units of the shop's currency; absent if there
///   is none
/// @param totalWith the total with each way to receive the order; present while it awaits payment
///   and has no `fulfilment`
/// @param keptForBox the amount withheld from a cancelled order to cover delivery of the rest of
///   its box, in minor units of the shop's currency
/// @param totalLessKeptForBox what such an order's cancellation refunds, in minor units of the
///   shop's currency; present with `keptForBox`
/// @param paymentDueAt the payment deadline
/// @param graceEndsAt the end of the grace period; present if a payment was in progress at the
///   deadline. `paymentDueAt` moves to this time, and the customer cannot extend it
/// @param extendedAfterOutage true if the order awaits payment and has got more time because the
///   shop could not take payments; otherwise absent
/// @param offlinePayment the offline payment details; present once payment at pick-up or by bank
///   transfer is selected
/// @param position the position in the backorder queue, starting at 1
/// @param saleId the sale ID; absent for catalogue orders
/// @param minimumBottles the number of bottles that must remain if the customer cancels items;
///   absent if there is no minimum
/// @param shipment the carrier and tracking details, once shipped
/// @param fulfilment the pick-up or delivery choice
/// @param giftMessage the gift message, which is printed on the packing slip
/// @param pickup the pick-up deadline and handover details
/// @param pickupCode the code to present at the store, for an order that is ready or is paid at
///   pick-up; visible only to the customer
/// @param termsVersion the version of the terms of sale shown to the customer, or otherwise in
///   force at the time
/// @param confirmedAge the minimum age that the customer confirmed, in years
/// @param conditions the conditions in force when the order was placed; may be absent from the
///   response that creates the order
/// @param paid true if the order is paid in full, and no hold puts its payment in question;
///   otherwise absent
/// @param placedBy the staff member who placed the order on the customer's behalf
/// @param hold why fulfilment is blocked. `DISPUTE`: its payment is disputed, or the bank reversed
///   its transfer. `REVIEW`: related to another customer's order. `BLOCKED_MAILBOX` (staff only):
///   placed with the unconfirmed address of a blocked customer. `IN_DOUBT`: flagged by
///   reconciliation or the audit. `SHORT`: its stock was sold at the point of sale. `UNPAID`: its
///   payment entry was voided. `WITHDRAWAL`: its customer withdrew before it left the shop.
///   `REDIRECTED`: claimed from a guest by an account that may not be its buyer. `POSTPONED`: it
///   must not ship before `postponedUntil`
/// @param guestFulfilment the pick-up or delivery choice of the guest who placed the order; staff
///   only, and present only with the hold `REDIRECTED`
/// @param postponedUntil the start of the first day on which the order may ship; absent once that
///   day has come
/// @param addressChangedAt when the address or delivery instructions last changed after payment
/// @param sentToCellarAt when the order was packed or, before that, was put on a packing slip or
///   packing list, or claimed by a warehouse. From then on, the customer can neither cancel it nor
///   change its address, but can withdraw
/// @param packedAt when the order was packed, which locks its address
/// @param boxId the ID of the first order in the box, if orders ship together
/// @param contentsChangedAt when items were removed from the paid order, which must then be
///   repacked
/// @param promoCodeLapsed true if the order has fallen below its coupon's minimum; otherwise absent
/// @param replaces the original order's ID, if this is a free replacement
/// @param refunded true if the order was fully refunded after shipment or pick-up; otherwise absent
/// @param cancellationMessage the cancellation message from staff to the customer
/// @param cancellationNote the internal cancellation note; staff only
/// @param placedAt when the order was placed
/// @param updatedAt when the order last changed
/// @param customerId the customer ID; staff only
/// @param savings the automatic discounts and the savings of mixed cases, which are part of
///   `discount`; absent if there are none
/// @param cases the complete mixed cases, whose bottles are in `lines`; absent if there are none
/// @param requestedCases the mixed cases that the order was placed with; present only if its stock
///   was never reserved, because it then has no `cases`
public record OrderView(
        OrderId id,
        OrderStatus status,
        DisplayStatus displayStatus,
        OrderActions actions,
        @Nullable CancelReason reason,
        List<OrderItemView> items,
        List<LineView> lines,
        @Nullable List<BoughtLine> bought,
        @Nullable PromoCode promoCode,
        long subtotal,
        long discount,
        long otherDiscount,
        long deliveryCost,
        long total,
        @Nullable Long vat,
        @Nullable TotalWith totalWith,
        @Nullable Long keptForBox,
        @Nullable Long totalLessKeptForBox,
        @Nullable Instant paymentDueAt,
        @Nullable Instant graceEndsAt,
        @Nullable Boolean extendedAfterOutage,
        @Nullable OfflinePaymentView offlinePayment,
        @Nullable Integer position,
        @Nullable SaleId saleId,
        @Nullable Integer minimumBottles,
        @Nullable ShipmentView shipment,
        @Nullable Fulfilment fulfilment,
        @Nullable String giftMessage,
        @Nullable PickupView pickup,
        @Nullable String pickupCode,
        @Nullable String termsVersion,
        @Nullable Integer confirmedAge,
        @Nullable AgreedConditions conditions,
        @Nullable Boolean paid,
        @Nullable String placedBy,
        @Nullable FulfilmentHold hold,
        @Nullable Fulfilment guestFulfilment,
        @Nullable Instant postponedUntil,
        @Nullable Instant addressChangedAt,
        @Nullable Instant sentToCellarAt,
        @Nullable Instant packedAt,
        @Nullable OrderId boxId,
        @Nullable Instant contentsChangedAt,
        @Nullable Boolean promoCodeLapsed,
        @Nullable OrderId replaces,
        @Nullable Boolean refunded,
        @Nullable String cancellationMessage,
        @Nullable String cancellationNote,
        Instant placedAt,
        Instant updatedAt,
        @Nullable CustomerId customerId,
        @Nullable List<OrderSaving> savings,
        @Nullable List<OrderCase> cases,
        @Nullable List<RequestedCase> requestedCases) {

    /// Returns the customer's view without actions. [OrderViewAssembler] adds those.
    public static OrderView of(Order order) {
        return view(order, false, false, Map.of(), OrderActions.NONE);
    }

    /// Returns the staff's view without actions.
    public static OrderView forStaff(Order order) {
        return view(order, true, true, Map.of(), OrderActions.NONE);
    }

    /// Customers see the pick-up code of their own order; staff see the customer's id instead.
    ///
    /// @param showsLedger whether to include the entries of money
    static OrderView view(
            Order order,
            boolean forStaff,
            boolean showsLedger,
            Map<ProductId, String> skus,
            OrderActions actions) {
        var hold = forStaff || order.hold() != FulfilmentHold.BLOCKED_MAILBOX ? order.hold() : null;
        var byStaff =
                order.progress().reason() == CancelReason.OPERATOR
                        ? order.progress().cancellation()
                        : null;
        var placedBy = order.checkout().placedBy();
        var conditions = order.state().conditions() == null ? null : order.conditions();
        long keptForBox = order.billing().keptForBox();
        long vat =
                conditions == null
                        ? 0
                        : PurchaseVat.includedIn(order.total(), conditions.vatPercent());
        return new OrderView(
                order.id(),
                order.status(),
                DisplayStatus.of(order, hold),
                actions,
                order.progress().reason(),
                OrderItemView.allOf(order.billing()),
                order.bill().remainingLines().stream().map(it -> LineView.of(it, skus)).toList(),
                order.billing().basis().hasRefundedUnits() ? BoughtLine.allOf(order, skus) : null,
                order.checkout().promoCode(),
                order.bill().subtotal(),
                order.bill().discount(),
                order.bill().discount() - order.bill().saving(),
                order.bill().deliveryCost(),
                order.total(),
                vat == 0 ? null : vat,
                TotalWith.of(order),
                keptForBox == 0 ? null : keptForBox,
                keptForBox == 0 ? null : order.total() - keptForBox,
                order.deadline().paymentDueAt(),
                order.deadline().graceEndsAt(),
                (order.status().awaitsPayment() && order.deadline().hasLostTime())
                        ? Boolean.TRUE
                        : null,
                OfflinePaymentView.of(order, showsLedger),
                order.progress().position(),
                order.terms().saleId(),
                order.billing().minimumBottlesRemaining(order.terms()) == 0
                        ? null
                        : order.billing().minimumBottlesRemaining(order.terms()),
                ShipmentView.of(order.handover().shipment()),
                order.fulfilment(),
                order.checkout().giftMessage(),
                PickupView.of(order.handover().pickup()),
                forStaff ? null : order.dispatch().code(),
                order.checkout().termsVersion(),
                order.checkout().confirmedAge(),
                conditions == null ? null : AgreedConditions.of(conditions),
                order.isPaidBeyondQuestion() ? true : null,
                placedBy == null ? null : placedBy.name(),
                hold,
                forStaff && order.hold() == FulfilmentHold.REDIRECTED
                        ? order.placement().claimedFulfilment()
                        : null,
                order.status().isEnded() ? null : order.holds().postponedUntil(),
                order.handover().addressChangedAt(),
                order.handover().inCellarSince(),
                order.handover().packedAt(),
                order.handover().boxId(),
                order.status().isInShop() ? order.handover().contentsChangedAt() : null,
                order.billing().basis().promoCodeLapsed() ? true : null,
                order.placement().replaces(),
                order.isRefunded() ? true : null,
                byStaff == null ? null : byStaff.message(),
                byStaff == null || !forStaff ? null : byStaff.note(),
                order.placement().at(),
                order.progress().updatedAt(),
                forStaff ? order.customerId() : null,
                OrderSaving.allOf(order),
                OrderCase.allOf(order),
                RequestedCase.allOf(order));
    }

    /// What an order costs once its customer has chosen how to receive it.
    ///
    /// @param pickup the total with pick-up, in minor units of the shop's currency
    /// @param delivery the total with delivery at the order's rate, in minor units of the shop's
    ///   currency. A delivery quote has the total for another zone
    public record TotalWith(long pickup, long delivery) {

        private static @Nullable TotalWith of(Order order) {
            if (order.status() != OrderStatus.NOTPAYED || order.fulfilment() != null) {
                return null;
            }
            var bill = order.bill();
            long cost =
                    order.conditions()
                            .delivery()
                            .costOf(bill.bottles(), order.billing().countedSubtotal());
            return new TotalWith(bill.wines(), bill.wines() + cost);
        }
    }

    /// An order's offline payment: at pick-up or by bank transfer.
    ///
    /// @param method the offline payment method
    /// @param received the amount recorded, less repaid overpayments, in minor units of the shop's
    ///   currency
    /// @param missing the outstanding balance, in minor units of the shop's currency
    /// @param surplus the overpayment that staff must repay, in minor units of the shop's currency
    /// @param entries the recorded payments and repayments; staff only
    /// @param inDoubt true while the audit flags the order, even after it has ended; staff only
    /// @param reinstates the ID of the expired order whose late payment moved to this order
    /// @param reinstatedAs the ID of the order that this expired order's payment moved to
    public record OfflinePaymentView(
            PaymentMethod method,
            long received,
            long missing,
            long surplus,
            @Nullable List<MoneyEntry> entries,
            @Nullable Boolean inDoubt,
            @Nullable OrderId reinstates,
            @Nullable OrderId reinstatedAs) {

        static @Nullable OfflinePaymentView of(Order order, boolean showsLedger) {
            var offline = order.offlinePayment();
            return offline == null
                    ? null
                    : new OfflinePaymentView(
                            offline.method(),
                            offline.received(),
                            order.offline().moneyMissing(),
                            order.offline().surplus(),
                            showsLedger ? offline.entries() : null,
                            (showsLedger && order.holds().inDoubt()) ? true : null,
                            order.placement().reinstates(),
                            order.corrections().reinstatedAs());
        }
    }

    /// An order's shipment.
    ///
    /// @param carrier the carrier name
    /// @param trackingNumber the first parcel's tracking number
    /// @param parcels all parcels in the shipment
    public record ShipmentView(String carrier, String trackingNumber, List<Parcel> parcels) {

        static @Nullable ShipmentView of(@Nullable Shipment shipment) {
            return shipment == null
                    ? null
                    : new ShipmentView(
                            shipment.carrier(), shipment.trackingNumber(), shipment.parcels());
        }
    }

    /// An order's pick-up details.
    ///
    /// @param storeId the pick-up store ID
    /// @param collectBy the pick-up deadline
    /// @param collectedAt when the order was collected
    /// @param handedOverBy the staff member who checked the customer's identity document
    /// @param withoutCode true if staff handed it over on the identity document alone; otherwise
    ///   absent
    public record PickupView(
            StoreId storeId,
            Instant collectBy,
            @Nullable Instant collectedAt,
            @Nullable String handedOverBy,
            @Nullable Boolean withoutCode) {

        static @Nullable PickupView of(@Nullable Pickup pickup) {
            if (pickup == null) {
                return null;
            }
            var collection = pickup.collection();
            return new PickupView(
                    pickup.storeId(),
                    pickup.collectBy(),
                    collection == null ? null : collection.at(),
                    collection == null ? null : collection.staffName(),
                    (collection != null && collection.withoutCode()) ? true : null);
        }
    }

    /// What an order saves through one automatic discount or mixed case.
    ///
    /// @param name the name of the discount or the case
    /// @param amount the saving, in minor units
    public record OrderSaving(LocalizedText name, long amount) {

        private static @Nullable List<OrderSaving> allOf(Order order) {
            var savings = order.billing().basis().savingsByName(order.bill());
            return savings.isEmpty()
                    ? null
                    : savings.stream().map(it -> new OrderSaving(it.name(), it.amount())).toList();
        }
    }

    /// A mixed case in an order.
    ///
    /// @param caseId the mixed case ID
    /// @param name the name of the case
    /// @param quantity the number of complete cases
    /// @param price the price of one case, in minor units of the shop's currency. The difference to
    ///   the prices of its wines is in `savings`
    /// @param parts the wines in one case
    public record OrderCase(
            UUID caseId, LocalizedText name, int quantity, long price, List<OrderCasePart> parts) {

        private static @Nullable List<OrderCase> allOf(Order order) {
            var cases = order.billing().basis().completeCasesIn(order.lines());
            return cases.isEmpty() ? null : cases.stream().map(OrderCase::of).toList();
        }

        private static OrderCase of(PriceTerms.MixedCase mixed) {
            var parts =
                    mixed.parts().stream()
                            .map(it -> new OrderCasePart(it.productId(), it.quantity()))
                            .toList();
            return new OrderCase(mixed.id(), mixed.name(), mixed.quantity(), mixed.price(), parts);
        }
    }

    /// One wine of an ordered mixed case.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units in one case
    public record OrderCasePart(ProductId productId, int quantity) {}

    /// A mixed case that an order asked for.
    ///
    /// @param caseId the mixed case ID
    /// @param quantity the number of cases
    public record RequestedCase(UUID caseId, int quantity) {

        private static @Nullable List<RequestedCase> allOf(Order order) {
            var request = order.checkout().priceRequest();
            if (request == null
                    || request.cases().isEmpty()
                    || order.lines().stream().anyMatch(it -> it.title() != null)) {
                return null;
            }
            return request.cases().stream()
                    .map(it -> new RequestedCase(it.caseId(), it.quantity()))
                    .toList();
        }
    }

    /// An order line item.
    ///
    /// @param productId the product ID
    /// @param sku the wine's current SKU, if it has one. Only an API key gets it, when it lists,
    ///   retrieves or packs orders
    /// @param title the wine's name when stock was reserved
    /// @param unitPrice the unit price, in minor units of the shop's currency
    /// @param quantity the number of units (bottles or cases)
    /// @param amount the line total before discount, in minor units of the shop's currency
    /// @param discount the line's share of the order discount, in minor units of the shop's
    ///   currency
    /// @param expectedPrice the unit price shown to the customer, in minor units of the shop's
    ///   currency; present only if it was lower than the actual price
    /// @param packSize the number of bottles per unit; absent for single bottles
    public record LineView(
            ProductId productId,
            @Nullable String sku,
            @JsonIgnore @Nullable LocalizedText title,
            long unitPrice,
            int quantity,
            long amount,
            long discount,
            @Nullable Long expectedPrice,
            @Nullable Integer packSize)
            implements Titled {

        static LineView of(LineItem line, Map<ProductId, String> skus) {
            return new LineView(
                    line.productId(),
                    skus.get(line.productId()),
                    line.title(),
                    line.unitPrice(),
                    line.quantity(),
                    line.amount(),
                    line.discount(),
                    line.hasRisen() ? line.expectedPrice() : null,
                    line.packSize());
        }
    }

    /// The delivery, VAT and return conditions that apply to an order.
    ///
    /// @param deliveryCost the delivery cost for one bottle in the order's zone, in minor units of
    ///   the shop's currency
    /// @param deliveryFreeFrom the free delivery threshold, in minor units of the shop's currency;
    ///   absent if there is none
    /// @param vatPercent the destination's VAT rate, as a percentage; it can change until the order
    ///   is paid
    /// @param export true for a VAT-exempt export; otherwise absent
    /// @param withdrawalDays the return period, in days
    public record AgreedConditions(
            long deliveryCost,
            @Nullable Long deliveryFreeFrom,
            @Nullable BigDecimal vatPercent,
            @Nullable Boolean export,
            int withdrawalDays) {

        static AgreedConditions of(Conditions agreed) {
            return new AgreedConditions(
                    agreed.delivery().lowestPrice(),
                    agreed.delivery().freeFrom(),
                    agreed.vatPercent(),
                    agreed.vat().isExport() ? true : null,
                    agreed.withdrawalDays());
        }
    }

    /// A line item as originally paid for.
    ///
    /// @param productId the product ID
    /// @param sku the wine's current SKU, as in `lines`
    /// @param title the wine's name when stock was reserved
    /// @param unitPrice the unit price, in minor units of the shop's currency
    /// @param quantity the number of units paid for
    /// @param refunded the number of units since cancelled or refunded
    /// @param packSize the number of bottles per unit; absent for single bottles
    public record BoughtLine(
            ProductId productId,
            @Nullable String sku,
            @JsonIgnore @Nullable LocalizedText title,
            long unitPrice,
            int quantity,
            int refunded,
            @Nullable Integer packSize)
            implements Titled {

        static List<BoughtLine> allOf(Order order, Map<ProductId, String> skus) {
            return order.billing().linesBought().stream()
                    .map(it ->
                            new BoughtLine(
                                    it.productId(),
                                    skus.get(it.productId()),
                                    it.title(),
                                    it.unitPrice(),
                                    it.quantity(),
                                    order.billing().basis().lineOf(it.productId()).refunded(),
                                    it.packSize()))
                    .toList();
        }
    }
}
