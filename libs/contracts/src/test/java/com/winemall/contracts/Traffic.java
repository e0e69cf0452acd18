package com.winemall.contracts;

import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.Notice;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.contracts.order.SettingsChanged;
import com.winemall.contracts.order.StaffInvolved;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.RequestReplenishment;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.CouponReply;
import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.ShortageChanged;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import java.util.List;

/// The purpose of a topic, its senders and its consumers, for the generated document.
record Traffic(Topic<?> topic, String carries, List<Party> parties) {

    enum Action {
        SEND,
        RECEIVE
    }

    /// @param messages the message types it sends or handles; an interface stands for all its
    ///   messages
    record Party(Action action, String service, String reason, List<Class<?>> messages) {

        boolean isConcernedWith(Class<?> message) {
            return messages.stream().anyMatch(family -> family.isAssignableFrom(message));
        }
    }

    static final List<Traffic> ALL =
            List.of(
                    on(
                            Topics.ORDER_EVENTS,
                            "Order events.",
                            sends(
                                    "order-service",
                                    "Sends the events of customers, operators, carriers and the payment provider.",
                                    OrderEvent.class),
                            receives(
                                    "order-orchestrator",
                                    "Starts and continues the order's saga, and records the timeline.",
                                    OrderEvent.class),
                            receives(
                                    "user-service",
                                    "Makes the customer a VIP while a large order is paid and not refunded.",
                                    OrderPaid.class,
                                    OrderEvent.OrderAdjusted.class,
                                    OrderEvent.OrderCancelRequested.class),
                            receives(
                                    "product-service",
                                    "Lists the open orders of a wine that is taken off sale.",
                                    OrderShipped.class,
                                    OrderCollected.class,
                                    ShipmentUndone.class),
                            receives(
                                    "notification-service",
                                    "Sends emails about payment, shipment, pick-up and withdrawals, and webhooks.",
                                    OrderEvent.PaymentRequestRevised.class,
                                    OrderEvent.OrderUpdated.class,
                                    OrderEvent.PickupStoreRelocated.class,
                                    OrderEvent.ReadinessUndone.class,
                                    OrderEvent.WithdrawalRequested.class,
                                    OrderEvent.WithdrawalEnded.class,
                                    OrderPaid.class,
                                    AddressChanged.class,
                                    OrderShipped.class,
                                    ShipmentUndone.class,
                                    OrderReady.class,
                                    OrderCollected.class)),
                    on(
                            Topics.ORDER_NOTICES,
                            "Places on the waitlists of sales and on the lists of allocations, and withdrawal statements.",
                            sends("order-service", "Sends the events.", Notice.class),
                            receives(
                                    "notification-service",
                                    "Sends emails about waitlists, allocations and withdrawal statements.",
                                    Notice.class)),
                    on(
                            Topics.ORDER_INVOICES,
                            "Invoices and credit notes.",
                            sends(
                                    "order-service",
                                    "Sends the event once the PDF is stored.",
                                    InvoiceIssued.class),
                            receives(
                                    "notification-service",
                                    "Sends an email with the PDF, and a webhook.",
                                    InvoiceIssued.class)),
                    on(
                            Topics.ORDER_SETTINGS,
                            "The merchant's settings.",
                            sends(
                                    "order-service",
                                    "Sends all saved sections after each change, and when it starts.",
                                    SettingsChanged.class),
                            keepsSettings("user-service"),
                            keepsSettings("product-service"),
                            keepsSettings("coupon-service"),
                            keepsSettings("order-orchestrator"),
                            receives(
                                    "notification-service",
                                    "Stores the newest version in its own database, and tells the administrators of a new bank account.",
                                    SettingsChanged.class)),
                    on(
                            Topics.ORDER_OUTCOMES,
                            "Saga outcomes.",
                            sends("order-orchestrator", "Sends its decisions.", OrderOutcome.class),
                            receives(
                                    "order-service",
                                    "Updates the order, and captures the payment once the stock is committed.",
                                    OrderOutcome.class),
                            receives(
                                    "notification-service",
                                    "Sends payment requests and cancellation emails.",
                                    OrderCompleted.class,
                                    OrderCanceled.class)),
                    on(
                            Topics.ORDER_REPLIES,
                            "Replies to order-service.",
                            sends(
                                    "product-service",
                                    "Replies to the commands.",
                                    AllotmentReply.class,
                                    ShortageChanged.class),
                            sends(
                                    "notification-service",
                                    "Starts the payment window of a customer who learns of the order by email.",
                                    CustomerNotified.class),
                            receives(
                                    "order-service",
                                    "Opens the sale or reports the missing stock, and settles the allotment at the end. Starts payment windows.",
                                    OrderReply.class)),
                    on(
                            Topics.PRODUCT_COMMANDS,
                            "Stock commands.",
                            sends(
                                    "order-orchestrator",
                                    "Reserves, commits and releases the stock of an order.",
                                    StockCommand.class),
                            sends(
                                    "order-service",
                                    "Reserves and returns the stock of a sale.",
                                    AllotmentCommand.class),
                            receives(
                                    "product-service",
                                    "Executes the commands.",
                                    ProductCommand.class)),
                    on(
                            Topics.PRODUCT_EVENTS,
                            "Product events.",
                            sends("product-service", "Sends the events.", ProductEvent.class),
                            receives(
                                    "notification-service",
                                    "Sends emails to subscribers, stock managers and ad managers.",
                                    ProductEvent.class),
                            receives(
                                    "order-service",
                                    "Counts the bottles in the cases of a new order.",
                                    ProductEvent.PackSizeChanged.class)),
                    on(
                            Topics.PRODUCT_REPLENISHMENTS,
                            "Failed supplier requests.",
                            sends(
                                    "product-service",
                                    "Sends a failed request to the dead-letter queue.",
                                    RequestReplenishment.class),
                            receives(
                                    "product-service",
                                    "Opens the request again when its dead letter is redriven.",
                                    RequestReplenishment.class)),
                    on(
                            Topics.COUPON_COMMANDS,
                            "Coupon commands.",
                            sends(
                                    "order-orchestrator",
                                    "Redeems and returns the coupon of an order.",
                                    CouponCommand.class),
                            receives(
                                    "coupon-service",
                                    "Executes the commands.",
                                    CouponCommand.class)),
                    on(
                            Topics.COUPON_EVENTS,
                            "Coupon claim events.",
                            sends("coupon-service", "Sends the events.", CouponEvent.class),
                            receives(
                                    "notification-service",
                                    "Sends emails about new coupons, and about joining a waitlist and its end.",
                                    CouponEvent.class),
                            receives(
                                    "order-service",
                                    "Updates the customer's open pages.",
                                    CouponEvent.class)),
                    on(
                            Topics.ORCHESTRATOR_REPLIES,
                            "Replies of the saga's participants.",
                            sends(
                                    "product-service",
                                    "Replies to stock commands.",
                                    StockReply.class),
                            sends(
                                    "coupon-service",
                                    "Replies to coupon commands.",
                                    CouponReply.class),
                            receives("order-orchestrator", "Continues the saga.", SagaReply.class)),
                    on(
                            Topics.USER_EVENTS,
                            "User events.",
                            sends("user-service", "Sends the events.", UserEvent.class),
                            receives(
                                    "notification-service",
                                    "Stores the address, language, groups and consent for emails.",
                                    CustomerRegistered.class,
                                    CustomerChanged.class,
                                    CustomerDeleted.class),
                            receives(
                                    "order-service",
                                    "Cancels the orders of customers who left unless they can be sent, ends their places on waitlists, and keeps their contact while money is owed. Records when accounts were blocked.",
                                    CustomerChanged.class,
                                    CustomerDeleted.class),
                            receives(
                                    "coupon-service",
                                    "Ends the places on waitlists of customers who left.",
                                    CustomerDeleted.class)),
                    on(
                            Topics.USER_LINKS,
                            "Requests for emails with a secret link.",
                            sends("user-service", "Sends the requests.", LinkRequest.class),
                            receives(
                                    "notification-service",
                                    "Sends the emails.",
                                    LinkRequest.class)),
                    on(
                            Topics.ORDER_INVOLVEMENTS,
                            "Writes by staff and API keys that concern an order or a customer.",
                            sends(
                                    "user-service",
                                    "Reports writes to accounts.",
                                    StaffInvolved.class),
                            sends(
                                    "order-orchestrator",
                                    "Reports operator actions on sagas.",
                                    StaffInvolved.class),
                            sends(
                                    "notification-service",
                                    "Reports resent emails.",
                                    StaffInvolved.class),
                            receives(
                                    "order-service",
                                    "Marks the outcomes of ballots.",
                                    StaffInvolved.class)));

    List<Party> parties(Action action) {
        return parties.stream().filter(party -> party.action() == action).toList();
    }

    private static Traffic on(Topic<?> topic, String carries, Party... parties) {
        return new Traffic(topic, carries, List.of(parties));
    }

    private static Party sends(String service, String reason, Class<?>... messages) {
        return new Party(Action.SEND, service, reason, List.of(messages));
    }

    private static Party keepsSettings(String service) {
        return receives(
                service, "Stores the newest version in its own database.", SettingsChanged.class);
    }

    private static Party receives(String service, String reason, Class<?>... messages) {
        return new Party(Action.RECEIVE, service, reason, List.of(messages));
    }
}
