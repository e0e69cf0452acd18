package com.winemall.order.orders.refunds;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderBatchListener;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundSteps;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.core.rules.RefundRules;
import com.winemall.order.orders.payments.PaymentRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Calls the provider for each refund that is due, until the refund is finished.
@Component
class RefundJob extends LeasedJob<Refund> implements OrderBatchListener {

    private static final int CALLS_MAX = 16;
    private static final Logger log = LoggerFactory.getLogger(RefundJob.class);

    private final RefundRepository refunds;
    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final PaymentRepository payments;
    private final Supplier<RefundSteps> steps;
    private final OrderChildRepository<OrderDispute> disputes;

    RefundJob(
            RefundRepository refunds,
            OrderRepository orders,
            OrderChangeService orderChanges,
            PaymentRepository payments,
            PaymentProvider provider,
            OrderChildRepository<OrderDispute> disputes,
            Supplier<PaymentMode> mode,
            Clock clock) {
        super("refunds", CALLS_MAX, Refund.LEASE, clock);
        this.refunds = refunds;
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.payments = payments;
        this.steps = () -> new RefundSteps(provider, mode.get(), this::updateDisputes);
        this.disputes = disputes;
    }

    @Override
    public void stored(OrderBatch batch) {
        if (!batch.requestedRefunds().isEmpty()) {
            callAfterCommit(batch.requestedRefunds());
        }
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from refund) <= :now";
    }

    @Override
    protected List<Refund> lease(Instant now, Instant until, int max) {
        return refunds.lease(now, until, max);
    }

    @Override
    protected Object idOf(Refund refund) {
        return refund.id();
    }

    @Override
    protected void call(Refund refund) {
        var order = orders.find(refund.orderId()).orElseThrow();
        var response =
                steps.get()
                        .next(
                                refund,
                                payments.find(order.id()).orElseThrow(),
                                () -> refunds.of(Set.of(order.id())),
                                order.holds().inDoubt());
        change(refund, rules -> rules.applyResponse(refund, response));
    }

    /// @return all disputes of the order, also those that the provider no longer lists
    private List<Dispute> updateDisputes(OrderId order, List<Dispute> reported) {
        if (!reported.isEmpty()) {
            orderChanges.changeAll(
                    Set.of(order), batch -> batch.get(order).disputes().update(reported));
        }
        return disputes.of(Set.of(order)).stream().map(OrderDispute::dispute).toList();
    }

    /// @return the refund after the change; empty if the rule did not apply
    Optional<Refund> change(Refund before, Function<RefundRules, Optional<Refund>> rule) {
        var changed =
                orderChanges.change(before.orderId(), it -> rule.apply(it.refunds())).orElseThrow();
        changed.ifPresent(after -> log(before, after));
        return changed;
    }

    private static void log(Refund before, Refund after) {
        boolean hasMoved = after.state() != before.state();
        if (hasMoved || (after.error() != null && after.dueAt() != null)) {
            (after.error() == null || after.state().isPaid() ? log.atInfo() : log.atWarn())
                    .addKeyValue("orderId", after.orderId())
                    .addKeyValue("refundId", after.id())
                    .addKeyValue("state", after.state())
                    .addKeyValue("attempt", after.attempt())
                    .addKeyValue("reason", after.error())
                    .log(
                            hasMoved
                                    ? "refund state changed"
                                    : "refund not confirmed; will be retried");
        }
    }
}
