package com.winemall.order.orders.withdrawals;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.WithdrawalStatementReceived;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.WithdrawalRules.Outcome;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.withdrawals.WithdrawalStatement.Status;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Records and settles the statements of the withdrawal function (Directive 2011/83/EU, article
/// 11a). The sender may be a stranger, so a statement never cancels, refunds or redirects an order.
/// At most it holds it and starts returns, of which the customer and the merchant are notified.
@Component
@Transactional
class WithdrawalStatementHandler {

    private final WithdrawalStatementRepository statements;
    private final WithdrawalStatementLimiter limiter;
    private final OrderChangeService orderChanges;
    private final Outbox outbox;
    private final IdGenerator ids;
    private final Clock clock;

    WithdrawalStatementHandler(
            WithdrawalStatementRepository statements,
            WithdrawalStatementLimiter limiter,
            OrderChangeService orderChanges,
            Outbox outbox,
            IdGenerator ids,
            Clock clock) {
        this.statements = statements;
        this.limiter = limiter;
        this.orderChanges = orderChanges;
        this.outbox = outbox;
        this.ids = ids;
        this.clock = clock;
    }

    WithdrawalStatement receive(
            String name, String orderNumber, String email, String locale, String network) {
        boolean isBulk = limiter.isBulk(network, name, orderNumber, email);
        var statement =
                new WithdrawalStatement(
                        ids.next(),
                        clock.instant(),
                        name,
                        orderNumber,
                        email,
                        locale,
                        Status.OPEN,
                        null,
                        null,
                        isBulk);
        statements.add(statement);
        return statement;
    }

    /// Applies a new statement to its order, and requests its emails. Idempotent.
    ///
    /// @param match the order with the statement's number and address; null if there is none
    void process(UUID id, @Nullable OrderId match) {
        statements
                .markProcessed(id)
                .flatMap(statement ->
                        Optional.ofNullable(match)
                                .flatMap(order ->
                                        orderChanges.change(order, it -> apply(statement, it)))
                                .orElseGet(() -> eventUnlessRepeated(statement, null)))
                .ifPresent(event ->
                        outbox.add(Outgoing.to(Topics.ORDER_NOTICES, id + "/received", event)));
    }

    /// Only an order's first statement starts returns. Otherwise a stranger could restart those
    /// that the customer has cancelled, or that staff have declined.
    private Optional<WithdrawalStatementReceived> apply(
            WithdrawalStatement statement, LockedOrder locked) {
        var order = locked.order();
        if (statement.status() != Status.OPEN) {
            return Optional.of(eventOf(statement, null, false));
        }
        var earlier = statements.of(order.id());
        if (earlier.isEmpty()) {
            locked.holds().holdForStatement();
        }
        var rules = locked.withdrawals();
        boolean isStarted =
                earlier.stream().noneMatch(it -> it.status() == Status.ACCEPTED)
                        && rules.acceptStatement(statement.receivedAt()) instanceof Outcome.Done;
        var matched =
                rules.coversWholeOrder()
                        ? statement.accepted(order.id(), clock.instant())
                        : statement.withOrderId(order.id());
        statements.update(matched);
        return isStarted
                ? Optional.of(eventOf(matched, order, true))
                : eventUnlessRepeated(matched, order);
    }

    /// Equal statements with the same effect are one, which keeps the time of the first. This is
    /// decided after the match, because the order may have been paid since the first.
    private Optional<WithdrawalStatementReceived> eventUnlessRepeated(
            WithdrawalStatement statement, @Nullable Order match) {
        return statements.deleteIfRepeated(statement.id())
                ? Optional.empty()
                : Optional.of(eventOf(statement, match, false));
    }

    /// Anyone can place unpaid orders with another's address, so only a paid order has its own
    /// limit of receipts. Other bulk statements get none, or one network could use up all.
    ///
    /// @param match the matching order; null if there is none
    private WithdrawalStatementReceived eventOf(
            WithdrawalStatement statement, @Nullable Order match, boolean isStarted) {
        return new WithdrawalStatementReceived(
                statement.id(),
                statement.name(),
                statement.orderNumber(),
                statement.email(),
                statement.locale(),
                statement.receivedAt(),
                match == null ? null : match.id(),
                match == null ? null : match.customerId(),
                (match != null && match.status().isPaid())
                        ? limiter.admitsReceiptFor(match.id())
                        : (!statement.bulk() && limiter.admitsReceiptTo(statement.email())),
                isStarted,
                statement.status() == Status.OPEN);
    }

    /// Starts the returns of an order that staff have identified, as of the statement's receipt.
    WithdrawalStatement accept(UUID id, OrderId order) {
        var statement = lock(id);
        if (statement.status() == Status.ACCEPTED && order.equals(statement.orderId())) {
            return statement;
        }
        requireOpen(statement);
        return orderChanges.change(order, it -> startReturns(statement, it)).orElseThrow();
    }

    private WithdrawalStatement startReturns(WithdrawalStatement statement, LockedOrder locked) {
        var outcome = locked.withdrawals().acceptStatement(statement.receivedAt());
        if (outcome instanceof Outcome.NotPossible(var detail)
                && !locked.withdrawals().coversWholeOrder()) {
            throw new ProblemException(OrderProblem.NOT_WITHDRAWABLE, detail);
        }
        return statements.update(statement.accepted(locked.order().id(), clock.instant()));
    }

    WithdrawalStatement close(UUID id) {
        var statement = lock(id);
        if (statement.status() == Status.CLOSED) {
            return statement;
        }
        requireOpen(statement);
        return statements.update(statement.closed(clock.instant()));
    }

    private WithdrawalStatement lock(UUID id) {
        return statements
                .lock(id)
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "There is no such withdrawal statement"));
    }

    private static void requireOpen(WithdrawalStatement statement) {
        if (statement.status() != Status.OPEN) {
            throw new ProblemException(
                    OrderProblem.NOT_WITHDRAWABLE, "The statement is " + statement.status());
        }
    }
}
