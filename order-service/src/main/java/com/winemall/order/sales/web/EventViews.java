package com.winemall.order.sales.web;

import com.winemall.firstcome.Lotteries;
import com.winemall.firstcome.Pools;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.sales.CallOffs;
import com.winemall.order.sales.EventStatus;
import com.winemall.order.sales.SaleEvent;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import org.springframework.stereotype.Component;

/// Combines sale events with the state of their pools.
@Component
class EventViews {

    private final Pools pools;
    private final Lotteries lotteries;
    private final CallOffs callOffs;
    private final OrderTimes times;
    private final Clock clock;

    EventViews(Pools pools, Lotteries lotteries, CallOffs callOffs, OrderTimes times, Clock clock) {
        this.pools = pools;
        this.lotteries = lotteries;
        this.callOffs = callOffs;
        this.times = times;
        this.clock = clock;
    }

    EventView of(SaleEvent event) {
        return of(List.of(event)).getFirst();
    }

    /// Reads all pools at once.
    List<EventView> of(List<SaleEvent> events) {
        var pools =
                this.pools.findAll(
                        events.stream()
                                .filter(event -> event.status() == EventStatus.OPEN)
                                .map(event -> event.id().value())
                                .toList());
        var calledOff =
                callOffs.of(
                        events.stream()
                                .filter(event -> event.status().isOver())
                                .map(SaleEvent::id)
                                .toList());
        var now = clock.instant();
        return events.stream()
                .map(event ->
                        event.status() == EventStatus.OPEN
                                ? EventView.of(
                                        event,
                                        Objects.requireNonNull(pools.get(event.id().value())),
                                        lotteries.hashOf(event.id().value()),
                                        times.reservationWindow(),
                                        now)
                                : EventView.of(
                                        event,
                                        calledOff.get(event.id()),
                                        lotteries.hashOf(event.id().value()),
                                        times.reservationWindow(),
                                        now))
                .toList();
    }
}
