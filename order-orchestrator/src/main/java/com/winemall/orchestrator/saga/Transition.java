package com.winemall.orchestrator.saga;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.orchestrator.saga.Saga.Cancellation;
import com.winemall.orchestrator.saga.Saga.Pending;
import com.winemall.orchestrator.saga.Saga.Reservation;
import com.winemall.orchestrator.saga.Stage.Milestone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A mutable copy of a saga that collects outgoing messages and log entries while the [Decider]
/// handles one message. Not thread-safe.
final class Transition {

    private final Saga before;
    private final SagaDefinition definition;
    private final SagaTimes times;
    private final Instant now;

    private OrderPlaced order;
    private SagaState state;
    private final List<String> startedSteps;
    private @Nullable Pending pending;
    private @Nullable Instant dueAt;
    private @Nullable CommandId lastRepliedCommand;
    private @Nullable Reservation reservation;
    private long discount;
    private @Nullable Long promoCodeMinimum;
    private @Nullable Instant paymentDueAt;
    private @Nullable Cancellation cancellation;
    private boolean paused;
    private long orderVersion;

    /// The messages to send. They are functions because they are built from the saga as it is after
    /// the decision.
    private final List<Function<Saga, Message>> messages = new ArrayList<>();

    private final TransitionLog log;

    Transition(Saga saga, SagaDefinition definition, SagaTimes times, Instant now) {
        this.before = saga;
        this.definition = definition;
        this.times = times;
        this.now = now;
        this.log = new TransitionLog(now);
        this.order = saga.order();
        this.state = saga.state();
        this.startedSteps = new ArrayList<>(saga.startedSteps());
        this.pending = saga.pending();
        this.dueAt = saga.dueAt();
        this.lastRepliedCommand = saga.lastRepliedCommand();
        this.reservation = saga.reservation();
        this.discount = saga.discount();
        this.promoCodeMinimum = saga.promoCodeMinimum();
        this.paymentDueAt = saga.paymentDueAt();
        this.cancellation = saga.cancellation();
        this.paused = saga.paused();
        this.orderVersion = saga.orderVersion();
    }

    Instant now() {
        return now;
    }

    void customer(CustomerId customer) {
        order = order.withCustomerId(customer);
    }

    TransitionLog log() {
        return log;
    }

    // The decision.

    Decision changed() {
        var saga = saga(before.version() + 1);
        var sent = messages.stream().map(message -> message.apply(saga)).toList();
        return new Decision(saga, Decision.Verdict.CHANGED, sent, log.entries(saga));
    }

    Decision unchanged(Decision.Verdict verdict) {
        return new Decision(before, verdict, List.of(), log.entries(before));
    }

    /// Resends the pending command or the outcome, in response to a duplicate message.
    Decision duplicate() {
        List<Message> resent = new ArrayList<>();
        var command = before.pending();
        if (command != null && command.attempts() > 0 && !before.paused()) {
            resent.add(definition.step(command.step()).message(before, command.direction()));
        }
        definition
                .milestone(before.state())
                .ifPresent(milestone -> resent.add(milestone.outcome().apply(before)));
        return new Decision(before, Decision.Verdict.DUPLICATE, resent, log.entries(before));
    }

    // Replies.

    void reservation(StockReserved reserved, @Nullable PriceTerms priceTerms) {
        reservation = Reservation.of(reserved, priceTerms);
        discount = reservation.saving();
    }

    /// @param amount the whole discount, including the savings
    void discount(long amount, CouponRedeemed redeemed) {
        var reserved = Objects.requireNonNull(reservation);
        // The code's terms would not explain a remainder that was waived as too small to charge.
        boolean followsTerms = amount == reserved.saving() + redeemed.discount();
        reservation =
                reserved.withPromoCode(
                        redeemed.eligibleProductIds(), followsTerms ? redeemed.terms() : null);
        discount = amount;
        promoCodeMinimum = redeemed.minimumSubtotal();
    }

    void completed(SagaReply reply) {
        var step = recordReply(reply, Direction.FORWARD);
        enter(definition.after(step, saga(0)));
    }

    void rejected(
            SagaReply reply,
            CancelReason reason,
            List<Shortage> shortages,
            @Nullable PromoCodeProblem promoCodeProblem) {
        stepEnded(recordReply(reply, Direction.FORWARD).name());
        cancel(Cancellation.ofRejection(reason, shortages, promoCodeProblem, now));
    }

    void compensated(SagaReply reply) {
        stepEnded(recordReply(reply, Direction.COMPENSATE).name());
        compensateNext();
    }

    /// Records the final reply to the pending command, and returns the command's step.
    ///
    /// @throws IllegalStateException if the command has another direction
    private Step recordReply(SagaReply reply, Direction direction) {
        var command = Objects.requireNonNull(pending);
        if (command.direction() != direction) {
            throw new IllegalStateException(reply + " is not a reply to " + command);
        }
        log.add(reply, command);
        lastRepliedCommand = command.commandId();
        pending = null;
        dueAt = null;
        return definition.step(command.step());
    }

    /// Backorders the order. The command stays pending and is retried with exponential backoff, in
    /// case the final reply is lost.
    void awaitStock(StockBackordered backorder) {
        var command = Objects.requireNonNull(pending);
        int attempts = state == SagaState.AWAIT_STOCK ? command.attempts() : 1;
        state = SagaState.AWAIT_STOCK;
        pending = command.withAttempts(attempts).withSince(now);
        dueAt = now.plus(times.replyTimeout(attempts, true));
        log.add(backorder, pending);
        messages.add(saga ->
                new OrderBackordered(
                        saga.orderId(),
                        saga.version(),
                        saga.order().customerId(),
                        backorder.productId(),
                        backorder.title(),
                        backorder.position(),
                        backorder.waitUntil()));
    }

    // Forward.

    void continueAfter(SagaState milestone) {
        enter(definition.after(milestone, saga(0)));
    }

    void enter(Stage stage) {
        switch (stage) {
            case Step step -> {
                if (step.kind() != Step.Kind.CHECK) {
                    startedSteps.add(step.name());
                }
                send(step, Direction.FORWARD);
            }
            case Milestone milestone -> reach(milestone);
        }
    }

    private void reach(Milestone milestone) {
        state = milestone.state();
        pending = null;
        dueAt = null;
        if (state == SagaState.ORDER_COMPLETED) {
            awaitPayment(saga(0).paymentDeadline(now));
        }
        if (saga(0).isEnded()) {
            paused = false;
        }
        publishOutcome();
        log.add(LogEntry.Kind.OUTCOME);
    }

    /// Waits for order-service, which alone ends an unpaid order and may extend its deadline.
    void awaitPayment(Instant deadline) {
        paymentDueAt = deadline;
        dueAt = deadline.plus(times.margin());
    }

    void publishOutcome() {
        var milestone =
                definition
                        .milestone(state)
                        .orElseThrow(() -> new IllegalStateException(state + " has no outcome"));
        messages.add(saga -> milestone.outcome().apply(saga));
    }

    /// Sends the outcome of a completed order again, because order-service has not published
    /// whether the order was paid.
    void republishOutcome() {
        if (state == SagaState.ORDER_COMPLETED) {
            publishOutcome();
            dueAt = now.plus(times.replyTimeoutMax());
        }
    }

    // Compensation.

    void cancel(CancelReason reason) {
        cancel(Cancellation.of(reason, now));
    }

    /// Compensates the started steps in reverse order. An unresponsive participant goes last, so
    /// that it cannot block the other compensations.
    void cancel(Cancellation newCancellation) {
        cancellation = newCancellation;
        var unresponsive = unresponsiveStep();
        if (unresponsive != null) {
            startedSteps.remove(unresponsive);
            startedSteps.addFirst(unresponsive);
        }
        compensateNext();
    }

    /// Returns the pending step if its participant does not reply, or else null. The pivot is never
    /// returned, because it has to be compensated before the steps that it builds on.
    private @Nullable String unresponsiveStep() {
        return pending != null
                        && pending.attempts() > 1
                        && definition.step(pending.step()).kind() == Step.Kind.COMPENSATABLE
                ? pending.step()
                : null;
    }

    private void compensateNext() {
        if (startedSteps.isEmpty()) {
            reach(definition.canceled());
        } else {
            send(definition.step(startedSteps.getLast()), Direction.COMPENSATE);
        }
    }

    /// Marks a step as needing no compensation, because it was rejected or is already compensated.
    void stepEnded(String step) {
        startedSteps.remove(step);
    }

    // Commands.

    private void send(Step step, Direction direction) {
        state = step.state(direction);
        pending =
                new Pending(
                        step.commandId(before.orderId(), direction),
                        step.name(),
                        direction,
                        0,
                        now);
        if (!paused) {
            resend();
        }
    }

    /// Sends the pending command, always with the same id.
    void resend() {
        var last = Objects.requireNonNull(pending);
        var command = last.withAttempts(last.attempts() + 1);
        pending = command;
        dueAt = now.plus(times.replyTimeout(command.attempts(), state == SagaState.AWAIT_STOCK));

        var step = definition.step(command.step());
        messages.add(saga -> step.message(saga, command.direction()));
        log.add(command);
    }

    // Operators and order events.

    void pause() {
        paused = true;
        dueAt = null;
    }

    void resume() {
        paused = false;
    }

    void orderVersion(long version) {
        orderVersion = version;
    }

    /// Returns the saga in its present state. The version is 0 where only the state is read.
    private Saga saga(long version) {
        return new Saga(
                before.definitionVersion(),
                order,
                state,
                startedSteps,
                pending,
                paused ? null : dueAt,
                lastRepliedCommand,
                reservation,
                discount,
                promoCodeMinimum,
                paymentDueAt,
                cancellation,
                paused,
                orderVersion,
                version);
    }
}
