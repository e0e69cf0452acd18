package com.winemall.contracts.topic;

import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.Notice;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.SettingsChanged;
import com.winemall.contracts.order.StaffInvolved;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.RequestReplenishment;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.UserEvent;
import java.util.List;

/// All topics of WineMall. The first part of a name is the owner: the receiver of commands, replies
/// and involvements, the sender of events and outcomes.
public final class Topics {

    public static final Topic<OrderEvent> ORDER_EVENTS = Topic.of("order.events", OrderEvent.class);
    public static final Topic<Notice> ORDER_NOTICES = Topic.of("order.notices", Notice.class);
    public static final Topic<InvoiceIssued> ORDER_INVOICES =
            Topic.of("order.invoices", InvoiceIssued.class);
    public static final Topic<SettingsChanged> ORDER_SETTINGS =
            Topic.of("order.settings", SettingsChanged.class);

    public static final Topic<OrderOutcome> ORDER_OUTCOMES =
            Topic.of("order.outcomes", OrderOutcome.class);
    public static final Topic<OrderReply> ORDER_REPLIES =
            Topic.of("order.replies", OrderReply.class);
    public static final Topic<StaffInvolved> ORDER_INVOLVEMENTS =
            Topic.of("order.involvements", StaffInvolved.class);

    public static final Topic<ProductCommand> PRODUCT_COMMANDS =
            Topic.of("product.commands", ProductCommand.class);
    public static final Topic<ProductEvent> PRODUCT_EVENTS =
            Topic.of("product.events", ProductEvent.class);
    public static final Topic<RequestReplenishment> PRODUCT_REPLENISHMENTS =
            Topic.of("product.replenishments", RequestReplenishment.class);

    public static final Topic<CouponCommand> COUPON_COMMANDS =
            Topic.of("coupon.commands", CouponCommand.class);
    public static final Topic<CouponEvent> COUPON_EVENTS =
            Topic.of("coupon.events", CouponEvent.class);

    public static final Topic<SagaReply> ORCHESTRATOR_REPLIES =
            Topic.of("orchestrator.replies", SagaReply.class);

    public static final Topic<UserEvent> USER_EVENTS = Topic.of("user.events", UserEvent.class);

    public static final Topic<LinkRequest> USER_LINKS = Topic.of("user.links", LinkRequest.class);

    public static final List<Topic<?>> ALL =
            List.of(
                    ORDER_EVENTS,
                    ORDER_NOTICES,
                    ORDER_INVOICES,
                    ORDER_SETTINGS,
                    ORDER_OUTCOMES,
                    ORDER_REPLIES,
                    PRODUCT_COMMANDS,
                    PRODUCT_EVENTS,
                    PRODUCT_REPLENISHMENTS,
                    COUPON_COMMANDS,
                    COUPON_EVENTS,
                    ORCHESTRATOR_REPLIES,
                    USER_EVENTS,
                    USER_LINKS,
                    ORDER_INVOLVEMENTS);

    private Topics() {}
}
