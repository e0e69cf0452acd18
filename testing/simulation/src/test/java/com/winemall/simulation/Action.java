package com.winemall.simulation;

import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Something that a customer, a member of staff, a bank or time can do in a [History].
///
/// To add one, write a method that takes a [ActionContext], and list it in [CustomerActions],
/// [StaffActions], [MoneyActions], [PosActions], [SaleActions] or [CalendarActions]. The method
/// calls a real rule. If the rule agrees, the method logs what happened, and writes it into the
/// [OrderNotes]. The [MerchantInvariantChecker] are checked after each action.
///
/// @param weight how often it is drawn, compared with the others
/// @param suits the orders for which it makes sense; it is now and then tried on others, too. It is
///   null if the action is not about an existing order
record Action(String name, int weight, Predicate<Order> suits, Consumer<ActionContext> play) {

    Action(String name, int weight, Consumer<ActionContext> play) {
        this(name, weight, null, play);
    }

    static Predicate<Order> in(OrderStatus... statuses) {
        return order -> List.of(statuses).contains(order.status());
    }
}
