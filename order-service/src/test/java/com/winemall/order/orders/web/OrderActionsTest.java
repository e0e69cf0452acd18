package com.winemall.order.orders.web;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.STORE;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.day;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.tokens.Role;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OrderActionsTest {

    private static final ActionReader OWNER = new ActionReader(CUSTOMER, Set.of(), true);
    private static final ActionReader SUPPORT =
            new ActionReader(new CustomerId(new UUID(9, 9)), Set.of(Role.SUPPORT), true);

    @Test
    void each_action_is_the_field_of_its_name() throws ReflectiveOperationException {
        var actions = OrderActions.of(it -> new ActionView(false, it.name(), null));
        var fields = OrderActions.class.getRecordComponents();

        assertThat(fields).hasSameSizeAs(OrderAction.values());
        for (RecordComponent field : fields) {
            var name = field.getName().replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT);
            assertThat(field.getAccessor().invoke(actions))
                    .isEqualTo(new ActionView(false, name, null));
        }
    }

    @Test
    void a_guest_gets_more_time_only_with_a_confirmed_address() {
        var unpaid = anOrder().paymentRequested();

        assertThat(actions(OWNER, unpaid).extendPayment()).isEqualTo(ActionView.ALLOWED);
        assertThat(actions(new ActionReader(CUSTOMER, Set.of(), false), unpaid).extendPayment())
                .isEqualTo(new ActionView(false, "EMAIL_NOT_CONFIRMED", null));
    }

    @Test
    void staff_are_customers_of_their_own_orders() {
        var packed = anOrder(TO_ADDRESS).paid().then(it -> it.box().pack());

        var own = actions(new ActionReader(CUSTOMER, Set.of(Role.SUPPORT), true), packed);

        assertThat(own.refund()).isEqualTo(new ActionView(false, "OWN_ORDER", null));
        assertThat(own.cancel()).isEqualTo(new ActionView(false, "NOT_CANCELLABLE", "IN_CELLAR"));
        assertThat(actions(SUPPORT, packed).cancel()).isEqualTo(ActionView.ALLOWED);
    }

    @Test
    void a_blocked_mailbox_changes_nothing_that_its_customer_sees() {
        var paid = anOrder(TO_ADDRESS).paid();
        var before = actions(OWNER, paid);

        paid.then(it -> it.holds().holdForBlockedMailbox());

        assertThat(actions(OWNER, paid)).isEqualTo(before);
        assertThat(OrderView.of(paid.order).displayStatus()).isEqualTo(DisplayStatus.PREPARING);
        assertThat(OrderView.forStaff(paid.order).displayStatus()).isEqualTo(DisplayStatus.ON_HOLD);
    }

    @Test
    void a_postponed_box_with_a_waived_delivery_names_that_as_its_obstacle() {
        var switched =
                anOrder(Fulfilment.pickup(STORE.id()))
                        .paid()
                        .then(it -> it.box().switchTo(TO_ADDRESS))
                        .then(it -> it.box().postpone(day(10)));

        assertThat(actions(SUPPORT, switched).addWines())
                .isEqualTo(new ActionView(false, "BOX_CLOSED", "DELIVERY_NOT_PRICED"));
    }

    @Test
    void an_order_is_withdrawn_while_all_of_it_is_in_open_returns() {
        var inShop = anOrder(TO_ADDRESS).paid();
        var delivered = anOrder(TO_ADDRESS).delivered();

        inShop.requestWithdrawal(ALMAVIVA, 2);
        delivered.requestWithdrawal(ALMAVIVA, 2);
        assertThat(stateOf(inShop)).isEqualTo(DisplayStatus.ON_HOLD);
        assertThat(stateOf(delivered)).isEqualTo(DisplayStatus.DELIVERED);

        var kept = inShop.requestWithdrawal(BAROLO, 1);
        delivered.requestWithdrawal(BAROLO, 1);
        assertThat(stateOf(inShop)).isEqualTo(DisplayStatus.WITHDRAWN);
        assertThat(stateOf(delivered)).isEqualTo(DisplayStatus.WITHDRAWN);
        assertThat(actions(OWNER, delivered).withdraw())
                .isEqualTo(new ActionView(false, "NOT_WITHDRAWABLE", "NOTHING_TO_RETURN"));

        inShop.then(it -> it.withdrawals().end(List.of(kept)));
        delivered.refund(BAROLO, 1, true);
        assertThat(stateOf(inShop)).isEqualTo(DisplayStatus.ON_HOLD);
        assertThat(stateOf(delivered)).isEqualTo(DisplayStatus.WITHDRAWN);

        delivered.refund(ALMAVIVA, 2, true);
        assertThat(stateOf(delivered)).isEqualTo(DisplayStatus.REFUNDED);
    }

    private static DisplayStatus stateOf(StoredOrder stored) {
        return OrderView.of(stored.order).displayStatus();
    }

    private static OrderActions actions(ActionReader reader, StoredOrder stored) {
        return stored.change(it -> reader.allActionsOn(it.order(), it.batch().facts()));
    }
}
