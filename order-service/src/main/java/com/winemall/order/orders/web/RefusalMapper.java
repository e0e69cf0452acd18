package com.winemall.order.orders.web;

import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.actions.Refusal;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Gives a refusal its problem code, both for the rejected request and for the list of actions.
public final class RefusalMapper {

    private RefusalMapper() {}

    public static ProblemException exceptionOf(Refusal refusal) {
        var problem = problemOf(refusal);
        Map<String, Object> properties = new HashMap<>();
        properties.put("orderStatus", refusal.status());
        var cause = causeOf(refusal, problem);
        if (cause != null) {
            properties.put("cause", cause);
        }
        if (refusal.hold() != null) {
            properties.put("hold", refusal.hold());
        }
        if (refusal.obstacle() == Obstacle.NO_SURPLUS) {
            properties.put("expected", 0);
        }
        return new ProblemException(problem, refusal.detail(), properties);
    }

    static ActionView viewOf(Refusal refusal) {
        var problem = problemOf(refusal);
        return new ActionView(false, problem.code(), causeOf(refusal, problem));
    }

    private static @Nullable String causeOf(Refusal refusal, Problem problem) {
        var cause = refusal.obstacle().name();
        return cause.equals(problem.code()) ? null : cause;
    }

    /// Some endpoints have one code for all their obstacles.
    private static Problem problemOf(Refusal refusal) {
        var obstacle = refusal.obstacle();
        return switch (refusal.action()) {
            case CANCEL, CANCEL_ITEMS -> OrderProblem.NOT_CANCELLABLE;
            case WITHDRAW -> OrderProblem.NOT_WITHDRAWABLE;
            case REFUND -> OrderProblem.NOT_REFUNDABLE;
            case REPLACE -> OrderProblem.NOT_REPLACEABLE;
            case REINSTATE -> OrderProblem.NOT_REINSTATABLE;
            case PAY, CHOOSE_PAYMENT_METHOD ->
                    obstacle == Obstacle.WRONG_STATUS
                            ? OrderProblem.NOT_PAYABLE
                            : problemOf(obstacle);
            case ADD_WINES ->
                    obstacle == Obstacle.METHOD_NOT_OFFERED
                                    || obstacle == Obstacle.COUNTRY_NOT_SERVED
                            ? problemOf(obstacle)
                            : OrderProblem.BOX_CLOSED;
            default -> problemOf(obstacle);
        };
    }

    private static Problem problemOf(Obstacle obstacle) {
        return switch (obstacle) {
            case ORDER_ON_HOLD -> OrderProblem.ORDER_ON_HOLD;
            case PAYMENT_WINDOW_CLOSED -> OrderProblem.PAYMENT_WINDOW_CLOSED;
            case OTHERS_WAITING -> OrderProblem.OTHERS_WAITING;
            case EXTENSION_LIMIT_REACHED -> OrderProblem.EXTENSION_LIMIT_REACHED;
            case NO_OFFLINE_PAYMENT -> OrderProblem.NO_OFFLINE_PAYMENT;
            case NO_SURPLUS -> OrderProblem.AMOUNT_DIFFERS;
            case FULFILMENT_MISSING -> OrderProblem.FULFILMENT_MISSING;
            case COUNTRY_NOT_SERVED -> OrderProblem.COUNTRY_NOT_SERVED;
            case ORDER_PACKED -> OrderProblem.ORDER_PACKED;
            case BOX_NOT_PACKED -> OrderProblem.BOX_NOT_PACKED;
            case ADDRESS_CHANGED -> OrderProblem.ADDRESS_CHANGED;
            case CONTENTS_CHANGED -> OrderProblem.CONTENTS_CHANGED;
            case SHIPPING_STOPPED -> OrderProblem.SHIPPING_STOPPED;
            case REPLACEMENT_NOT_PAID_FOR -> OrderProblem.REPLACEMENT_NOT_PAID_FOR;
            case NOT_FOR_DELIVERY,
                    NOT_FOR_PICKUP,
                    METHOD_NOT_OFFERED,
                    BELOW_MINIMUM_CHARGE,
                    BOX_SHARED,
                    REFUNDED ->
                    OrderProblem.FULFILMENT_NOT_POSSIBLE;
            case WRONG_STATUS,
                    DEADLINE_FIXED,
                    LAPSED_TOO_LONG_AGO,
                    STOCK_NOT_RELEASED,
                    ALREADY_REINSTATED,
                    BOX_FULL,
                    ADDED_TO_BOX,
                    HAS_ADDED_ORDERS,
                    DELIVERY_NOT_PRICED,
                    IN_CELLAR,
                    LAST_UNIT,
                    IS_REPLACEMENT,
                    PAYMENT_DISPUTED,
                    WITHDRAWAL_PERIOD_OVER,
                    NOTHING_TO_RETURN ->
                    OrderProblem.WRONG_STATUS;
        };
    }
}
