package com.winemall.order.orders.web;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.core.actions.ActionRules;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.actions.OrderFacts;
import com.winemall.order.orders.core.order.Order;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.tokens.Role;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The person or API key for whom a response lists an order's actions. This adds who may take an
/// action to what [ActionRules] decides about the order.
///
/// @param staffRoles the roles beside that of a customer, with those that `ADMIN` includes
public record ActionReader(CustomerId id, Set<Role> staffRoles, boolean emailConfirmed) {

    /// Lists leave out the actions that these block, which is most of them.
    private static final Set<Obstacle> INAPPLICABLE =
            EnumSet.of(
                    Obstacle.WRONG_STATUS,
                    Obstacle.NOT_FOR_DELIVERY,
                    Obstacle.NOT_FOR_PICKUP,
                    Obstacle.METHOD_NOT_OFFERED,
                    Obstacle.NO_OFFLINE_PAYMENT);

    public static ActionReader of(Caller caller) {
        var roles = EnumSet.complementOf(EnumSet.of(Role.CUSTOMER));
        roles.removeIf(it -> !caller.has(it));
        return new ActionReader(caller.id(), roles, caller.emailConfirmed());
    }

    /// Returns the reader of a pushed frame. All of a customer's connections get the same frame, so
    /// it cannot depend on one's token.
    public static ActionReader customerOf(Order order) {
        return new ActionReader(order.customerId(), Set.of(), true);
    }

    public OrderActions allActionsOn(Order order, OrderFacts facts) {
        return OrderActions.of(it -> decide(it, order, facts, false));
    }

    public OrderActions applicableActionsOn(Order order, OrderFacts facts) {
        return OrderActions.of(it -> decide(it, order, facts, true));
    }

    /// @param isBrief whether to leave out an action that does not apply
    private @Nullable ActionView decide(
            OrderAction action, Order order, OrderFacts facts, boolean isBrief) {
        boolean isOwn = order.customerId().equals(id);
        boolean byStaff = !(isOwn && isForCustomer(action));
        if (byStaff && !isForStaffRole(action)) {
            return null;
        }
        var rules = new ActionRules(order, facts, byStaff);
        var refusal = rules.refusalOf(action).orElse(null);
        boolean isRedundant = refusal == null && rules.isRedundant(action);
        if (isBrief
                && (isRedundant
                        || (refusal != null && INAPPLICABLE.contains(refusal.obstacle())))) {
            return null;
        }
        // Requests check the caller before the order.
        if (byStaff && isOwn && !staffRoles.contains(Role.ADMIN)) {
            return ActionView.blockedBy(OrderProblem.OWN_ORDER);
        }
        if (action == OrderAction.EXTEND_PAYMENT
                && !emailConfirmed
                && LongHoldPolicy.appliesTo(order)) {
            return ActionView.blockedBy(CommonProblem.EMAIL_NOT_CONFIRMED);
        }
        if (refusal != null) {
            return RefusalMapper.viewOf(refusal);
        }
        return isRedundant ? ActionView.NO_EFFECT : ActionView.ALLOWED;
    }

    private static boolean isForCustomer(OrderAction action) {
        return switch (action) {
            case PAY,
                    EXTEND_PAYMENT,
                    CHOOSE_FULFILMENT,
                    CHANGE_ADDRESS,
                    JOIN_BOX,
                    ADD_WINES,
                    CANCEL,
                    CANCEL_ITEMS,
                    WITHDRAW ->
                    true;
            default -> false;
        };
    }

    private boolean isForStaffRole(OrderAction action) {
        boolean cellar = staffRoles.contains(Role.CELLAR);
        boolean support = staffRoles.contains(Role.SUPPORT);
        return switch (action) {
            case PAY, EXTEND_PAYMENT, CHOOSE_FULFILMENT, JOIN_BOX, WITHDRAW -> false;
            case SEND_TO_CELLAR,
                    PACK,
                    UNPACK,
                    SHIP,
                    UNDO_SHIPMENT,
                    DELIVER,
                    UNDO_DELIVERY,
                    MAKE_READY,
                    UNDO_READINESS,
                    HAND_OVER ->
                    cellar;
            case CHOOSE_PAYMENT_METHOD,
                    SWITCH_TO_PICKUP,
                    SWITCH_TO_DELIVERY,
                    ADD_WINES,
                    RELEASE_HOLD,
                    CANCEL,
                    CANCEL_ITEMS,
                    REFUND,
                    REPLACE ->
                    support;
            case EXTEND_DEADLINE,
                    RECORD_MONEY,
                    RECORD_REPAYMENT,
                    REINSTATE,
                    CHANGE_ADDRESS,
                    POSTPONE ->
                    cellar || support;
        };
    }
}
