package com.winemall.order.sales.wish;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.sales.CallOffs;
import com.winemall.order.sales.Leftovers;
import com.winemall.order.sales.RoundRobin;
import com.winemall.order.sales.SaleEvent;
import com.winemall.order.orders.PlaceOrderHandler;
import com.winemall.starter.FreshIds;
import java.time.Clock;
import java.util.Objects;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Gives what an ended sale event has left to its wishes, with orders that draw from its allotment.
/// While wishes are open, the event also waits for the units of orders that may end unpaid.
@Component
class WishRound implements Leftovers {

    private static final Logger log = LoggerFactory.getLogger(WishRound.class);

    private final Wishes wishes;
    private final CallOffs callOffs;
    private final PlaceOrderHandler placing;
    private final OrderTimes times;
    private final FreshIds ids;
    private final Clock clock;

    WishRound(
            Wishes wishes,
            CallOffs callOffs,
            PlaceOrderHandler placing,
            OrderTimes times,
            FreshIds ids,
            Clock clock) {
        this.wishes = wishes;
        this.callOffs = callOffs;
        this.placing = placing;
        this.times = times;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public boolean handOut(SaleEvent event) {
        if (callOffs.find(event.id()).isPresent()) {
            return false;
        }
        var left = wishes.leftOf(event.id());
        var open = wishes.lockNext(event.id(), Math.max(1, left.free()));
        if (open.isEmpty() || left.free() <= 0) {
            return !open.isEmpty() && left.mayGrow();
        }
        var whole =
                open.stream()
                        .map(wish -> order(new OrderId(ids.next()), wish, wish.quantity(), event))
                        .toList();
        var allowed = placing.unitsAllowed(whole);
        var shares =
                RoundRobin.deal(
                        whole.stream()
                                .mapToInt(order -> Objects.requireNonNull(allowed.get(order.id())))
                                .toArray(),
                        left.free());
        var granted = IntStream.range(0, shares.length).filter(i -> shares[i] > 0).boxed().toList();
        placing.placeAdmitted(
                granted.stream()
                        .map(i -> order(whole.get(i).id(), open.get(i), shares[i], event))
                        .toList());
        granted.forEach(i -> wishes.grant(open.get(i).id(), shares[i], whole.get(i).id()));
        wishes.considered(open);
        log.atInfo()
                .addKeyValue("eventId", event.id())
                .addKeyValue("wishes", granted.size())
                .addKeyValue("quantity", IntStream.of(shares).sum())
                .log("wishes granted");
        return true;
    }

    private Order order(OrderId id, Wish wish, int quantity, SaleEvent event) {
        var plan = event.plan();
        var line =
                LineItem.agreed(plan.productId(), quantity, Objects.requireNonNull(plan.price()));
        return Order.admitted(
                        id,
                        wish.customerId(),
                        line,
                        WhenOutOfStock.CANCEL,
                        event.id(),
                        times,
                        clock.instant())
                .payableWithin(plan.paymentWindow());
    }
}
