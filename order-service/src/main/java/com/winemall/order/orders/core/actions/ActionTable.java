package com.winemall.order.orders.core.actions;

import static com.winemall.order.orders.core.actions.OrderAction.ADD_WINES;
import static com.winemall.order.orders.core.actions.OrderAction.CANCEL;
import static com.winemall.order.orders.core.actions.OrderAction.CANCEL_ITEMS;
import static com.winemall.order.orders.core.actions.OrderAction.CHANGE_ADDRESS;
import static com.winemall.order.orders.core.actions.OrderAction.CHOOSE_FULFILMENT;
import static com.winemall.order.orders.core.actions.OrderAction.CHOOSE_PAYMENT_METHOD;
import static com.winemall.order.orders.core.actions.OrderAction.DELIVER;
import static com.winemall.order.orders.core.actions.OrderAction.EXTEND_DEADLINE;
import static com.winemall.order.orders.core.actions.OrderAction.EXTEND_PAYMENT;
import static com.winemall.order.orders.core.actions.OrderAction.HAND_OVER;
import static com.winemall.order.orders.core.actions.OrderAction.JOIN_BOX;
import static com.winemall.order.orders.core.actions.OrderAction.MAKE_READY;
import static com.winemall.order.orders.core.actions.OrderAction.PACK;
import static com.winemall.order.orders.core.actions.OrderAction.PAY;
import static com.winemall.order.orders.core.actions.OrderAction.POSTPONE;
import static com.winemall.order.orders.core.actions.OrderAction.RECORD_MONEY;
import static com.winemall.order.orders.core.actions.OrderAction.RECORD_REPAYMENT;
import static com.winemall.order.orders.core.actions.OrderAction.REFUND;
import static com.winemall.order.orders.core.actions.OrderAction.REINSTATE;
import static com.winemall.order.orders.core.actions.OrderAction.RELEASE_HOLD;
import static com.winemall.order.orders.core.actions.OrderAction.REPLACE;
import static com.winemall.order.orders.core.actions.OrderAction.SEND_TO_CELLAR;
import static com.winemall.order.orders.core.actions.OrderAction.SHIP;
import static com.winemall.order.orders.core.actions.OrderAction.SWITCH_TO_DELIVERY;
import static com.winemall.order.orders.core.actions.OrderAction.SWITCH_TO_PICKUP;
import static com.winemall.order.orders.core.actions.OrderAction.UNDO_DELIVERY;
import static com.winemall.order.orders.core.actions.OrderAction.UNDO_READINESS;
import static com.winemall.order.orders.core.actions.OrderAction.UNDO_SHIPMENT;
import static com.winemall.order.orders.core.actions.OrderAction.UNPACK;
import static com.winemall.order.orders.core.actions.OrderAction.WITHDRAW;

import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.OrderStatus;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/// The statuses and holds that allow each action. [ActionRules] adds the further conditions.
///
/// A new status or hold does not compile until it has a column, and so a value in every row.
final class ActionTable {

    private static final boolean Y = true;
    private static final boolean n = false;

    private static final Map<OrderAction, InStatus> BY_STATUS =
            byAction(
                    InStatus::action,
                    //           PENDING
                    //           |  BACKORDERED
                    //           |  |  NOTPAYED
                    //           |  |  |  PAYING
                    //           |  |  |  |  PREPARING
                    //           |  |  |  |  |  READY
                    //           |  |  |  |  |  |  SHIPPING
                    //           |  |  |  |  |  |  |  DELIVERED
                    //           |  |  |  |  |  |  |  |  COLLECTED
                    //           |  |  |  |  |  |  |  |  |  STOCK_OUT
                    //           |  |  |  |  |  |  |  |  |  |  TIMEOUT
                    //           |  |  |  |  |  |  |  |  |  |  |  CANCELLED
                    new InStatus(n, n, Y, n, n, n, n, n, n, n, n, n, PAY),
                    new InStatus(n, n, Y, n, n, n, n, n, n, n, n, n, CHOOSE_PAYMENT_METHOD),
                    new InStatus(n, n, Y, n, n, n, n, n, n, n, n, n, EXTEND_PAYMENT),
                    new InStatus(n, n, Y, n, n, Y, n, n, n, n, n, n, EXTEND_DEADLINE),
                    new InStatus(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, RECORD_MONEY),
                    new InStatus(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, RECORD_REPAYMENT),
                    new InStatus(n, n, n, n, n, n, n, n, n, Y, Y, Y, REINSTATE),
                    new InStatus(n, n, Y, n, Y, n, n, n, n, n, n, n, CHOOSE_FULFILMENT),
                    new InStatus(n, Y, Y, n, Y, n, n, n, n, n, n, n, CHANGE_ADDRESS),
                    new InStatus(n, n, n, n, Y, Y, n, n, n, n, n, n, SWITCH_TO_PICKUP),
                    new InStatus(n, n, n, n, Y, Y, n, n, n, n, n, n, SWITCH_TO_DELIVERY),
                    new InStatus(n, n, Y, n, n, n, n, n, n, n, n, n, JOIN_BOX),
                    new InStatus(n, n, n, n, Y, n, n, n, n, n, n, n, ADD_WINES),
                    new InStatus(Y, Y, Y, Y, Y, n, n, n, n, n, n, n, POSTPONE),
                    new InStatus(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, RELEASE_HOLD),
                    new InStatus(n, n, n, n, Y, n, n, n, n, n, n, n, SEND_TO_CELLAR),
                    new InStatus(n, n, n, n, Y, Y, n, n, n, n, n, n, PACK),
                    new InStatus(n, n, n, n, Y, n, n, n, n, n, n, n, UNPACK),
                    new InStatus(n, n, n, n, Y, n, Y, n, n, n, n, n, SHIP),
                    new InStatus(n, n, n, n, n, n, Y, n, n, n, n, n, UNDO_SHIPMENT),
                    new InStatus(n, n, n, n, n, n, Y, n, n, n, n, n, DELIVER),
                    new InStatus(n, n, n, n, n, n, n, Y, n, n, n, n, UNDO_DELIVERY),
                    new InStatus(n, n, n, n, Y, n, n, n, n, n, n, n, MAKE_READY),
                    new InStatus(n, n, n, n, n, Y, n, n, n, n, n, n, UNDO_READINESS),
                    new InStatus(n, n, Y, n, Y, Y, n, n, n, n, n, n, HAND_OVER),
                    new InStatus(Y, Y, Y, n, Y, Y, n, n, n, n, n, Y, CANCEL),
                    new InStatus(n, n, Y, n, Y, Y, n, n, n, n, n, n, CANCEL_ITEMS),
                    new InStatus(n, n, n, n, Y, Y, Y, Y, Y, n, n, n, WITHDRAW),
                    new InStatus(n, n, n, n, Y, Y, Y, Y, Y, n, n, n, REFUND),
                    new InStatus(n, n, n, n, n, n, Y, Y, Y, n, n, n, REPLACE));

    /// `BLOCKED_MAILBOX` allows all that a customer can do, or a guest would learn whose address is
    /// blocked. `UNPAID` allows the hand-over, which takes the missing money. A `DISPUTE` that is
    /// only an inquiry allows refunds.
    private static final Map<OrderAction, OnHold> BY_HOLD =
            byAction(
                    OnHold::action,
                    //         TEST_PAYMENT
                    //         |  DISPUTE
                    //         |  |  CHARGEBACK
                    //         |  |  |  REVIEW
                    //         |  |  |  |  BLOCKED_MAILBOX
                    //         |  |  |  |  |  IN_DOUBT
                    //         |  |  |  |  |  |  SHORT
                    //         |  |  |  |  |  |  |  WITHDRAWAL
                    //         |  |  |  |  |  |  |  |  REDIRECTED
                    //         |  |  |  |  |  |  |  |  |  UNPAID
                    //         |  |  |  |  |  |  |  |  |  |  POSTPONED
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, PAY),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, CHOOSE_PAYMENT_METHOD),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, EXTEND_PAYMENT),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, EXTEND_DEADLINE),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, RECORD_MONEY),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, RECORD_REPAYMENT),
                    new OnHold(n, n, n, n, n, n, n, n, n, n, n, REINSTATE),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, CHOOSE_FULFILMENT),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, CHANGE_ADDRESS),
                    new OnHold(n, n, n, n, n, n, n, n, n, n, Y, SWITCH_TO_PICKUP),
                    new OnHold(n, n, n, n, n, n, n, n, n, n, Y, SWITCH_TO_DELIVERY),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, JOIN_BOX),
                    new OnHold(n, n, n, n, Y, n, n, n, n, n, Y, ADD_WINES),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, POSTPONE),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, RELEASE_HOLD),
                    new OnHold(n, n, n, n, n, n, n, n, n, n, n, SEND_TO_CELLAR),
                    new OnHold(n, n, n, n, n, n, n, n, n, n, n, PACK),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, UNPACK),
                    new OnHold(n, n, n, n, n, n, n, n, n, n, n, SHIP),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, UNDO_SHIPMENT),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, DELIVER),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, UNDO_DELIVERY),
                    new OnHold(n, n, n, n, n, n, n, n, n, n, n, MAKE_READY),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, UNDO_READINESS),
                    new OnHold(n, n, n, n, n, n, n, n, n, Y, n, HAND_OVER),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, CANCEL),
                    new OnHold(Y, Y, Y, Y, Y, n, Y, Y, Y, Y, Y, CANCEL_ITEMS),
                    new OnHold(Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, Y, WITHDRAW),
                    new OnHold(Y, Y, Y, Y, Y, n, Y, Y, Y, Y, Y, REFUND),
                    new OnHold(n, n, n, n, n, n, n, n, n, n, n, REPLACE));

    private ActionTable() {}

    static boolean allows(OrderAction action, OrderStatus status) {
        return Objects.requireNonNull(BY_STATUS.get(action)).allows(status);
    }

    static boolean allows(OrderAction action, FulfilmentHold hold) {
        return Objects.requireNonNull(BY_HOLD.get(action)).allows(hold);
    }

    @SafeVarargs
    private static <R> Map<OrderAction, R> byAction(Function<R, OrderAction> actionOf, R... rows) {
        Map<OrderAction, R> table = new EnumMap<>(OrderAction.class);
        for (var row : rows) {
            table.put(actionOf.apply(row), row);
        }
        if (table.size() != rows.length || rows.length != OrderAction.values().length) {
            throw new IllegalStateException("a table needs exactly one row for each OrderAction");
        }
        return table;
    }

    private record InStatus(
            boolean pending,
            boolean backordered,
            boolean notpayed,
            boolean paying,
            boolean preparing,
            boolean ready,
            boolean shipping,
            boolean delivered,
            boolean collected,
            boolean stockOut,
            boolean timeout,
            boolean cancelled,
            OrderAction action) {

        boolean allows(OrderStatus status) {
            return switch (status) {
                case PENDING -> pending;
                case BACKORDERED -> backordered;
                case NOTPAYED -> notpayed;
                case PAYING -> paying;
                case PREPARING -> preparing;
                case READY -> ready;
                case SHIPPING -> shipping;
                case DELIVERED -> delivered;
                case COLLECTED -> collected;
                case STOCK_OUT -> stockOut;
                case TIMEOUT -> timeout;
                case CANCELLED -> cancelled;
            };
        }
    }

    private record OnHold(
            boolean testPayment,
            boolean dispute,
            boolean chargeback,
            boolean review,
            boolean blockedMailbox,
            boolean inDoubt,
            boolean isShort,
            boolean withdrawal,
            boolean redirected,
            boolean unpaid,
            boolean postponed,
            OrderAction action) {

        boolean allows(FulfilmentHold hold) {
            return switch (hold) {
                case TEST_PAYMENT -> testPayment;
                case DISPUTE -> dispute;
                case CHARGEBACK -> chargeback;
                case REVIEW -> review;
                case BLOCKED_MAILBOX -> blockedMailbox;
                case IN_DOUBT -> inDoubt;
                case SHORT -> isShort;
                case WITHDRAWAL -> withdrawal;
                case REDIRECTED -> redirected;
                case UNPAID -> unpaid;
                case POSTPONED -> postponed;
            };
        }
    }
}
