package com.winemall.order.payments;

import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderBatch;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider.Answer;
import com.winemall.order.orders.core.payments.PaymentProvider.CaptureRefused;
import com.winemall.order.orders.core.payments.PaymentProvider.Rejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.starter.database.commit.CommitOwner;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.database.commit.Linger;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Applies the provider's answers to orders and payments. Concurrent answers share a commit.
@Component
class PaymentAnswerHandler implements CommitOwner {

    private static final int BATCH_MAX = 200;
    private static final Linger LINGER = new Linger(Duration.ofMillis(5), Duration.ofMillis(100));
    private static final int QUEUE_MAX = 5_000;

    private static final Logger log = LoggerFactory.getLogger(PaymentAnswerHandler.class);

    private final OrderBatches batches;
    private final MeterRegistry meters;
    private final GroupCommit<Answered, Optional<Order>> commits;

    PaymentAnswerHandler(
            OrderBatches batches, TransactionOperations transaction, MeterRegistry meters) {
        this.batches = batches;
        this.meters = meters;
        this.commits =
                new GroupCommit<>(
                        "settle-payments",
                        transaction,
                        this::applyAll,
                        BATCH_MAX,
                        LINGER,
                        QUEUE_MAX);
    }

    /// @param asked the payment as it was when the provider was called
    /// @return the order after the commit; empty if the answer came too late to apply
    /// @throws GroupCommit.Overloaded if too many are waiting; the payment is due again when its
    ///   lease ends
    Optional<Order> handle(Payment asked, Answer answer) {
        return commits.commit(new Answered(asked, answer));
    }

    private List<Optional<Order>> applyAll(List<Answered> answers) {
        var ids = answers.stream().map(it -> it.asked().orderId()).collect(Collectors.toSet());
        return batches.changeAndGet(
                ids,
                batch ->
                        answers.stream().map(it -> apply(batch, it.asked(), it.answer())).toList());
    }

    private Optional<Order> apply(OrderBatch batch, Payment asked, Answer answer) {
        var locked = batch.get(asked.orderId());
        if (!locked.payment().applyAnswer(asked, answer)) {
            log.atInfo()
                    .addKeyValue("orderId", asked.orderId())
                    .addKeyValue("answer", answer)
                    .log("stale payment answer ignored");
            return Optional.empty();
        }
        meters.counter("winemall.payment.answers", "answer", answer.getClass().getSimpleName())
                .increment();
        boolean needsALook =
                answer instanceof Unknown
                        || answer instanceof CaptureRefused
                        || answer instanceof Rejected;
        (needsALook ? log.atWarn() : log.atInfo())
                .addKeyValue("orderId", asked.orderId())
                .addKeyValue("attempt", asked.attempt())
                .addKeyValue("status", asked.status())
                .addKeyValue("answer", answer)
                .log("payment answered");
        return Optional.of(locked.order());
    }

    @Override
    public GroupCommit<?, ?> commits() {
        return commits;
    }

    private record Answered(Payment asked, Answer answer) {}
}
