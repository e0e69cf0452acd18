package com.winemall.order.sales.allocation;

import com.winemall.order.orders.calendar.ShopCalendar;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.SaleRepository;
import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;

/// During a holiday and after a stop, this polling job moves the ends of open allocations, so that
/// their customers learn the new end at once.
@Component
class AllocationHolidayJob implements PollingJob {

    private final ShopCalendar calendar;
    private final SaleRepository sales;
    private final SaleChangeService saleChanges;

    AllocationHolidayJob(
            ShopCalendar calendar, SaleRepository sales, SaleChangeService saleChanges) {
        this.calendar = calendar;
        this.sales = sales;
        this.saleChanges = saleChanges;
    }

    @Override
    public String jobName() {
        return "allocation-holidays";
    }

    /// Each transaction locks one sale, as in [SaleChangeService].
    @Override
    public int batchMax() {
        return 1;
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
        var open =
                calendar.closedUntil()
                        .map(until -> sales.withOffersCountingBefore(until, max))
                        .orElse(List.of());
        for (var id : open) {
            saleChanges.change(
                    id,
                    sale -> {
                        sale.skipClosedDays();
                        return sale.current();
                    });
        }
        return open.size();
    }
}
