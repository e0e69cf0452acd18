package com.winemall.order.sales;

import com.winemall.starter.jobs.PollingJob;
import org.springframework.stereotype.Component;

/// Takes the scheduled steps of sales, such as opening and closing them.
@Component
class SaleLifecycleJob implements PollingJob {

    private final SaleChangeService saleChanges;

    SaleLifecycleJob(SaleChangeService saleChanges) {
        this.saleChanges = saleChanges;
    }

    @Override
    public String jobName() {
        return "sales";
    }

    /// Each transaction handles one sale, because a sale may place thousands of orders. It also
    /// locks their customers, and the locks are taken in a consistent order only within one sale.
    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public String dueCondition() {
        return "(select min(least(due_at, cancellation_due_at)) from sale) <= :now";
    }

    @Override
    public int handleDue(int max) {
        return saleChanges.handleNextDue();
    }
}
