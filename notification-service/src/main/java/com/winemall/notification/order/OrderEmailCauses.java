package com.winemall.notification.order;

import com.winemall.audit.order.RepublishedEvent;
import com.winemall.contracts.order.OrderEvent;
import java.util.Locale;

/// The causes of the emails about an order's events. A customer gets one email of each kind for a
/// cause, and the reminders of a cause that is settled are cancelled.
final class OrderEmailCauses {

    private OrderEmailCauses() {}

    /// Returns the cause of the event's email, which is normally the order's id. For events that
    /// can happen to an order more than once, the version is appended, so that each gets its own
    /// email.
    static String causeOf(OrderEvent event) {
        return event instanceof OrderEvent.OrderShipped
                        || event instanceof OrderEvent.AddressChanged
                        || event instanceof OrderEvent.ShipmentUndone
                        || event instanceof OrderEvent.OrderReady
                        || event instanceof OrderEvent.PickupStoreRelocated
                        || event instanceof OrderEvent.ReadinessUndone
                        || event instanceof OrderEvent.WithdrawalRequested
                        || event instanceof OrderEvent.WithdrawalEnded
                        || event instanceof OrderEvent.PaymentMethodChosen
                        || event instanceof OrderEvent.PaymentRequestRevised
                        || event instanceof OrderEvent.OfflinePaymentRecorded
                        || (event instanceof OrderEvent.OrderPaid paid && paid.repeated() != null)
                        || event instanceof OrderEvent.OrderRefunded
                        || event instanceof OrderEvent.RefundFailed
                ? event.orderId() + "/" + event.version()
                : event.orderId().toString();
    }

    /// A republished event has the order's present version, which another email may have in its
    /// cause. So the audit's name for the email takes the place of the version.
    static String causeOf(RepublishedEvent republished) {
        var event = republished.event();
        var order = event.orderId().toString();
        return causeOf(event).equals(order)
                ? order
                : order + "/" + republished.item().toLowerCase(Locale.ROOT);
    }

    /// The pick-up reminder needs a cause of its own. The order's id is the cause of the payment
    /// reminder and is already settled by then, so a reminder with it would be cancelled.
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
                    OrderEvent.ShipmentUndone _,
                    OrderEvent.OrderDelivered _,
                    OrderEvent.DeliveryUndone _,
                    OrderEvent.OrderReady _,
                    OrderEvent.ReadinessUndone _,
                    OrderEvent.WithdrawalRequested _,
                    OrderEvent.WithdrawalEnded _,
                    OrderEvent.OrderCollected _,
                    OrderEvent.OrderRefunded _ ->
                    true;
            case OrderEvent.OrderPlaced _,
                    OrderEvent.PaymentExtended _,
                    OrderEvent.PaymentPageOpened _,
                    OrderEvent.OrderAdjusted _,
                    OrderEvent.OrderAddedToBox _,
                    OrderEvent.OrderClaimed _,
                    OrderEvent.OrderEmailCorrected _,
                    OrderEvent.PickupStoreRelocated _,
                    OrderEvent.RefundFailed _,
                    OrderEvent.PaymentDisputed _,
                    OrderEvent.PaymentMethodChosen _,
                    OrderEvent.OfflinePaymentRecorded _,
                    OrderEvent.PaymentRequestRevised _,
                    OrderEvent.OrderUpdated _,
                    OrderEvent.PaymentChargedBack _ ->
                    false;
        };
    }
}
