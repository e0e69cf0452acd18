package com.winemall.user.grade;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.Bottles;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderClaimed;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.PaymentChargedBack;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent.CustomerBecameVip;
import com.winemall.starter.messaging.BatchListener;
import com.winemall.starter.messaging.PollMode;
import com.winemall.tokens.Grade;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.grade.OrderBottleRepository.Row;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Keeps the grade of users up to date. A user is VIP while a single paid order has at least 100
/// bottles that were not cancelled, refunded or charged back. Bottles of several orders are not
/// added up.
@Component
public class PaidOrderListener extends BatchListener<OrderEvent> {

    private static final Logger log = LoggerFactory.getLogger(PaidOrderListener.class);

    private final UserRepository users;
    private final OrderBottleRepository orders;
    private final UserEventPublisher events;
    private final Clock clock;

    PaidOrderListener(
            UserRepository users,
            OrderBottleRepository orders,
            UserEventPublisher events,
            Clock clock) {
        super(Topics.ORDER_EVENTS, "vip");
        this.users = users;
        this.orders = orders;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public PollMode pollMode() {
        return PollMode.BACKGROUND;
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type == OrderPaid.class
                || type == OrderAdjusted.class
                || type == OrderRefunded.class
                || type == PaymentChargedBack.class
                || type == OrderCancelRequested.class
                || type == OrderClaimed.class;
    }

    /// The events go through the outbox, because handling an order a second time would not produce
    /// them again.
    @Override
    protected void handle(List<OrderEvent> messages) {
        Map<OrderId, Row> rows = new HashMap<>();
        messages.stream()
                .flatMap(message -> rowOf(message).stream())
                .forEach(row -> rows.merge(row.orderId(), row, Row::and));
        if (!rows.isEmpty()) {
            // Sorted by id, so that two instances cannot deadlock.
            orders.lower(rows.values())
                    .forEach(id -> users.findLockedById(id).ifPresent(this::grade));
        }
        only(OrderClaimed.class, messages).stream()
                .flatMap(claim -> orders.reassign(claim.orderId(), claim.customerId()).stream())
                .forEach(id -> users.findLockedById(id).ifPresent(this::grade));
    }

    /// Makes up for lost events about an order, and grades its customer again.
    ///
    /// @param paidBy the customer, if the order makes them a VIP; else null
    public void correct(OrderId order, @Nullable CustomerId paidBy) {
        orders.replace(
                        new Row(
                                order,
                                paidBy,
                                paidBy == null ? Bottles.NONE : new Bottles(Grade.VIP_BOTTLES_MIN)))
                .flatMap(users::findLockedById)
                .ifPresent(this::grade);
    }

    private static Optional<Row> rowOf(OrderEvent event) {
        return switch (event) {
            case OrderPaid paid
                    when paid.bottles().count() >= Grade.VIP_BOTTLES_MIN && !isReplacement(paid) ->
                    Optional.of(new Row(paid.orderId(), paid.customerId(), paid.bottles()));
            case OrderAdjusted adjusted ->
                    Optional.of(
                            new Row(
                                    adjusted.orderId(),
                                    null,
                                    Bottles.sum(adjusted.remaining(), AdjustedLine::bottles)));
            case OrderCancelRequested cancelled ->
                    Optional.of(new Row(cancelled.orderId(), null, Bottles.NONE));
            // Only a full refund counts here, because a partial refund of money removes no bottles.
            case OrderRefunded refunded when refunded.inFull() ->
                    Optional.of(new Row(refunded.orderId(), null, Bottles.NONE));
            case PaymentChargedBack chargeback when chargeback.inFull() ->
                    Optional.of(new Row(chargeback.orderId(), null, Bottles.NONE));
            default -> Optional.empty();
        };
    }

    private static boolean isReplacement(OrderPaid paid) {
        return paid.purchase().replaces() != null;
    }

    /// A guest's order counts only once an account has claimed it.
    private void grade(User user) {
        if (user.isGuest()) {
            return;
        }
        var order = orders.withAtLeast(Grade.VIP_BOTTLES_MIN, user.id().value());
        if (order.isPresent() && user.changeGrade(Grade.VIP)) {
            store(user, order.get());
        } else if (order.isEmpty() && user.changeGrade(Grade.STANDARD)) {
            users.saveAndFlush(user);
            log.atInfo().addKeyValue("customerId", user.id()).log("user is no longer VIP");
        }
    }

    private void store(User user, OrderId order) {
        users.saveAndFlush(user);
        events.publish(new CustomerBecameVip(user.id(), user.version(), order, clock.instant()));
        log.atInfo()
                .addKeyValue("customerId", user.id())
                .addKeyValue("orderId", order)
                .log("user became VIP");
    }
}
