package com.winemall.orchestrator.audit.rules;

import com.winemall.audit.AuditRule;
import com.winemall.orchestrator.audit.rules.Fact.OrderFact;
import com.winemall.orchestrator.audit.rules.Fact.SagaFact;
import com.winemall.orchestrator.saga.SagaState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// A cross-service invariant that must hold for every order.
///
/// @param needs the facts it is about, besides the saga
/// @param test a function that returns an order's violation, or null. The instant is the end of the
///   rule's grace period
public record OrderRule(
        AuditRule id, Set<FactSource> needs, BiFunction<Facts, Instant, @Nullable String> test) {

    public static final List<OrderRule> ALL =
            List.of(
                    new OrderRule(
                            AuditRule.ORDER_MATCHES_SAGA,
                            Set.of(FactSource.ORDERS),
                            (facts, _) -> disagreement(facts)),
                    new OrderRule(
                            AuditRule.ENDED_ORDER_HAS_NO_STOCK,
                            Set.of(FactSource.ORDERS, FactSource.HOLDS),
                            (facts, _) -> endedHoldsStock(facts)),
                    new OrderRule(
                            AuditRule.PAYABLE_ORDER_HAS_STOCK,
                            Set.of(FactSource.ORDERS, FactSource.HOLDS),
                            (facts, _) -> payableWithoutStock(facts)),
                    new OrderRule(
                            AuditRule.PAID_ORDER_HAS_STOCK,
                            Set.of(FactSource.ORDERS, FactSource.HOLDS),
                            (facts, _) -> paidWithoutStock(facts)),
                    new OrderRule(
                            AuditRule.COMMITTED_STOCK_IS_PAID,
                            Set.of(FactSource.ORDERS, FactSource.HOLDS),
                            (facts, _) -> committedWithoutPayment(facts)),
                    new OrderRule(
                            AuditRule.ORDER_MATCHES_HOLD,
                            Set.of(FactSource.ORDERS, FactSource.HOLDS),
                            (facts, _) -> otherUnits(facts)),
                    new OrderRule(
                            AuditRule.ENDED_ORDER_HAS_NO_COUPON,
                            Set.of(FactSource.ORDERS, FactSource.COUPONS),
                            (facts, _) -> endedHoldsCoupon(facts)),
                    new OrderRule(
                            AuditRule.PAID_ORDER_HAS_COUPON,
                            Set.of(FactSource.ORDERS, FactSource.COUPONS),
                            (facts, _) -> paidWithoutCoupon(facts)),
                    new OrderRule(
                            AuditRule.OUTCOME_HAS_EMAIL,
                            Set.of(FactSource.ORDERS, FactSource.EMAILS),
                            OrderRule::customerWithoutEmail),
                    new OrderRule(
                            AuditRule.EMAILED_ORDER_EXISTS,
                            Set.of(FactSource.ORDERS, FactSource.EMAILS),
                            (facts, _) -> emailWithoutOrder(facts)),
                    new OrderRule(
                            AuditRule.BOOKINGS_MATCH_OWED,
                            Set.of(FactSource.BALANCES),
                            (facts, _) -> balanceMismatch(facts)));

    private static @Nullable String disagreement(Facts facts) {
        var order = facts.order();
        var saga = facts.saga();
        if (order == null) {
            return saga == null || saga.state() == SagaState.ORDER_CANCELED
                    ? null
                    : facts.orderId() + " does not exist, its saga is at " + saga.state();
        }
        if (saga == null) {
            return order.orderId() + " is " + order.status() + " and has no saga";
        }
        return fits(order, saga.state())
                ? null
                : order.orderId() + " is " + order.status() + ", its saga at " + saga.state();
    }

    /// Whether the order's status matches the state of its saga. States in which the saga only
    /// waits for a reply never match, because no saga may stay in them for longer than the grace
    /// period.
    private static boolean fits(OrderFact order, SagaState state) {
        return switch (state) {
            case AWAIT_STOCK -> order.status().equals("BACKORDERED");
            case ORDER_COMPLETED -> order.status().equals("NOTPAYED") || order.isBeingPaid();
            case ORDER_PAID -> order.isBeingPaid() || order.isPaid();
            case ORDER_CANCELED -> order.isEnded();
            case ORDER_PENDING,
                    CHECK_COUPON,
                    CHECK_STOCK,
                    APPLY_COUPON,
                    COMMIT_STOCK,
                    ROLLBACK_COMMIT,
                    ROLLBACK_COUPON,
                    ROLLBACK_STOCK ->
                    false;
        };
    }

    private static @Nullable String endedHoldsStock(Facts facts) {
        var hold = facts.hold();
        return hold != null && isEnded(facts)
                ? facts.orderId() + " has ended and is " + hold.state()
                : null;
    }

    private static @Nullable String endedHoldsCoupon(Facts facts) {
        var redemption = facts.redemption();
        return redemption != null && isEnded(facts)
                ? facts.orderId() + " has ended and uses a coupon"
                : null;
    }

    private static @Nullable String paidWithoutCoupon(Facts facts) {
        var order = facts.order();
        return order != null && order.isPaid() && order.usesCoupon() && facts.redemption() == null
                ? order.orderId() + " has the discount of a coupon that it has not redeemed"
                : null;
    }

    private static @Nullable String payableWithoutStock(Facts facts) {
        var saga = facts.saga();
        return saga != null && saga.state() == SagaState.ORDER_COMPLETED && facts.hold() == null
                ? facts.orderId() + " is accepted, but holds no stock"
                : null;
    }

    private static @Nullable String paidWithoutStock(Facts facts) {
        var order = facts.order();
        var saga = facts.saga();
        var hold = facts.hold();
        if (order == null || !order.isPaid()) {
            return null;
        }
        if (saga == null || saga.state() != SagaState.ORDER_PAID) {
            return order.orderId() + " is " + order.status() + ", its saga at " + state(saga);
        }
        return hold != null && hold.isCommitted()
                ? null
                : "%s is %s, its stock %s"
                        .formatted(
                                order.orderId(),
                                order.status(),
                                hold == null ? "released" : hold.state());
    }

    private static @Nullable String committedWithoutPayment(Facts facts) {
        var order = facts.order();
        var hold = facts.hold();
        if (hold == null || !hold.isCommitted()) {
            return null;
        }
        return order != null && (order.isBeingPaid() || order.isPaid())
                ? null
                : facts.orderId()
                        + " is COMMITTED, its order "
                        + (order == null ? "unknown" : order.status());
    }

    private static @Nullable String otherUnits(Facts facts) {
        var order = facts.order();
        var hold = facts.hold();
        if (order == null || hold == null) {
            return null;
        }
        boolean decided = order.status().equals("NOTPAYED") || order.isPaid();
        return decided && order.units() != hold.units()
                ? "%s has %d bottles, its stock %d"
                        .formatted(order.orderId(), order.units(), hold.units())
                : null;
    }

    /// notification-service checks that emails are sent. Orders unchanged for 30 days are skipped,
    /// because their emails are eventually deleted.
    private static @Nullable String customerWithoutEmail(Facts facts, Instant horizon) {
        var order = facts.order();
        if (order == null
                || order.expectedEmails().isEmpty()
                || order.since().isBefore(horizon.minus(Duration.ofDays(30)))) {
            return null;
        }
        var emails = facts.emails();
        return emails != null && !Collections.disjoint(emails.kinds(), order.expectedEmails())
                ? null
                : "%s is %s, but has no email".formatted(order.orderId(), order.status());
    }

    /// A lost order does not count once its customer has been notified that it has ended.
    private static @Nullable String emailWithoutOrder(Facts facts) {
        var emails = facts.emails();
        return facts.order() == null
                        && emails != null
                        && Collections.disjoint(emails.kinds(), OrderFact.CANCELLATION_EMAILS)
                ? facts.orderId() + " does not exist, but has an email"
                : null;
    }

    private static @Nullable String balanceMismatch(Facts facts) {
        var balance = facts.balance();
        return balance != null && balance.booked() - balance.unbooked() != balance.owed()
                ? "%s has bookings of %d, further refunds of %d, and owes %d"
                        .formatted(
                                facts.orderId(),
                                balance.booked(),
                                balance.unbooked(),
                                balance.owed())
                : null;
    }

    /// An order that does not exist must not hold anything, either.
    private static boolean isEnded(Facts facts) {
        var order = facts.order();
        var saga = facts.saga();
        if (order == null && saga == null) {
            return true;
        }
        return (order != null && order.isEnded())
                || (saga != null && saga.state() == SagaState.ORDER_CANCELED);
    }

    private static String state(@Nullable SagaFact saga) {
        return saga == null ? "nothing" : saga.state().name();
    }
}
