package com.winemall.user.member;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.Topics;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.user.UserEvent.CustomerBecameVip;
import com.winemall.starter.messaging.BatchListener;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Makes the customer of a large paid order VIP, once and permanently. Orders are not added up.
@Component
class PaidOrderListener extends BatchListener<OrderEvent> {

    private static final Logger log = LoggerFactory.getLogger(PaidOrderListener.class);
    private static final int UNITS_MIN = 100;

    private final Members members;
    private final MemberEvents events;
    private final Clock clock;

    PaidOrderListener(Members members, MemberEvents events, Clock clock) {
        super(Topics.ORDER_EVENTS, "vip");
        this.members = members;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type == OrderPaid.class;
    }

    /// The events go through the outbox, because handling an order a second time would not produce
    /// them again.
    @Override
    protected void handle(List<OrderEvent> messages) {
        // Sorted by id, so that two instances cannot deadlock.
        Map<CustomerId, OrderId> orders = new TreeMap<>();
        for (var paid : only(OrderPaid.class, messages)) {
            if (paid.units() >= UNITS_MIN) {
                orders.putIfAbsent(paid.customerId(), paid.orderId());
            }
        }
        orders.forEach((customer, order) ->
                members.lock(customer.value())
                        .filter(Member::becomeVip)
                        .ifPresent(member -> store(member, order)));
    }

    private void store(Member member, OrderId order) {
        members.update(member);
        events.publish(
                new CustomerBecameVip(member.id(), member.version(), order, clock.instant()));
        log.atInfo()
                .addKeyValue("customerId", member.id())
                .addKeyValue("orderId", order)
                .log("member became VIP");
    }
}
