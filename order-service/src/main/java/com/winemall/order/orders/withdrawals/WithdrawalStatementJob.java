package com.winemall.order.orders.withdrawals;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.user.EmailSyntax;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Finds the order of each new withdrawal statement. This happens after the response, so that
/// neither its content nor its timing reveals a match, and an outage of user-service loses nothing.
@Component
class WithdrawalStatementJob extends LeasedJob<WithdrawalStatement> {

    private final WithdrawalStatementRepository statements;
    private final OrderListRepository orderLists;
    private final OrderRepository orders;
    private final UserClient users;
    private final WithdrawalStatementHandler handler;

    WithdrawalStatementJob(
            WithdrawalStatementRepository statements,
            OrderListRepository orderLists,
            OrderRepository orders,
            UserClient users,
            WithdrawalStatementHandler handler,
            Clock clock) {
        super("withdrawal-statements", 2, Duration.ofSeconds(20), clock);
        this.statements = statements;
        this.orderLists = orderLists;
        this.orders = orders;
        this.users = users;
        this.handler = handler;
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from withdrawal_statement) <= :now";
    }

    @Override
    protected List<WithdrawalStatement> lease(Instant now, Instant until, int max) {
        return statements.lease(now, until, max);
    }

    /// The name is not compared, because people spell theirs in many ways.
    @Override
    protected void call(WithdrawalStatement statement) {
        var numbers = Set.copyOf(OrderId.numbersIn(statement.orderNumber()));
        var matches =
                orderLists.findIdsByIdOrNumber(numbers).values().stream()
                        .flatMap(List::stream)
                        .filter(order -> hasAddress(order, statement.email()))
                        .toList();
        handler.process(statement.id(), matches.size() == 1 ? matches.getFirst() : null);
    }

    private boolean hasAddress(OrderId order, String email) {
        return orders.find(order)
                .flatMap(it -> users.addressee(it.customerId()))
                .map(it -> it.email())
                .filter(it -> EmailSyntax.keyOf(it).equals(EmailSyntax.keyOf(email)))
                .isPresent();
    }

    @Override
    protected Object idOf(WithdrawalStatement statement) {
        return statement.id();
    }
}
