package com.winemall.order.orders.payments;

import com.winemall.order.orders.OrderBatchListener;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentSteps;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Captures, voids and recovers payments through [PaymentSteps#next]: right after the commit that
/// requested the step, and again after a crash or when the provider did not respond.
@Component
class PaymentJob extends LeasedJob<Payment> implements OrderBatchListener {

    private static final int CALLS_MAX = 64;

    private final PaymentRepository payments;
    private final Supplier<PaymentSteps> steps;
    private final PaymentResponseHandler responseHandler;

    PaymentJob(
            PaymentRepository payments,
            PaymentProvider provider,
            PaymentResponseHandler responseHandler,
            Supplier<PaymentMode> mode,
            Clock clock) {
        super("payments", CALLS_MAX, Payment.LEASE, clock);
        this.payments = payments;
        this.steps = () -> new PaymentSteps(provider, payments, mode.get(), clock);
        this.responseHandler = responseHandler;
    }

    PaymentSteps steps() {
        return steps.get();
    }

    @Override
    public void stored(OrderBatch batch) {
        if (!batch.requestedPaymentSteps().isEmpty()) {
            callAfterCommit(batch.requestedPaymentSteps());
        }
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from payment) <= :now";
    }

    @Override
    protected List<Payment> lease(Instant now, Instant until, int max) {
        return payments.lease(now, until, max);
    }

    @Override
    protected void call(Payment payment) {
        responseHandler.handle(payment, steps().next(payment));
    }

    @Override
    protected Object idOf(Payment payment) {
        return payment.orderId();
    }
}
