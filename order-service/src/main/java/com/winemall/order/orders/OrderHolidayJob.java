package com.winemall.order.orders;

import com.winemall.order.orders.calendar.ShopCalendar;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.springframework.stereotype.Component;

/// During a holiday and after a stop, this polling job moves the deadlines to pay and to collect,
/// so that customers see them immediately. An order that it has missed is moved when it is due.
@Component
class OrderHolidayJob implements PollingJob {

    private final ShopCalendar calendar;
    private final OrderRepository orders;
    private final OrderChangeService orderChanges;

    OrderHolidayJob(
            ShopCalendar calendar, OrderRepository orders, OrderChangeService orderChanges) {
        this.calendar = calendar;
        this.orders = orders;
        this.orderChanges = orderChanges;
    }

    @Override
    public String jobName() {
        return "order-holidays";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public String dueCondition() {
        return Boolean.toString(calendar.closedUntil().isPresent());
    }

    @Override
    public int handleDue(int max) {
        var stoppedUntil = calendar.stoppedUntil().orElse(Instant.EPOCH);
        var running =
                calendar.closedUntil()
                        .map(until -> orders.withDeadlineCountingBefore(until, stoppedUntil, max))
                        .orElse(Set.of());
        if (!running.isEmpty()) {
            orderChanges.changeAll(
                    running, batch -> batch.all().forEach(it -> it.deadlines().skipClosedDays()));
        }
        return running.size();
    }
}
