package com.winemall.order.orders.core.order;

import static com.winemall.order.orders.core.StoredOrder.BY_STAFF;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.STORE;
import static com.winemall.order.orders.core.StoredOrder.TIMES;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.Conditions;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OrderBuilderTest {

    private static final Order UNPAID = anOrder().paymentRequested().order;
    private static final Placement PLACEMENT =
            Placement.of(
                    ID,
                    CUSTOMER,
                    Placement.Terms.standard(OrderOrigin.CHECKOUT, WhenOutOfStock.CANCEL),
                    TIMES,
                    NOON);

    /// For each parameter type, a value that is no field's default.
    private static final Map<Class<?>, Object> SAMPLES =
            Map.ofEntries(
                    entry(boolean.class, true),
                    entry(long.class, 7L),
                    entry(Integer.class, 7),
                    entry(String.class, "KR"),
                    entry(List.class, List.of("an element")),
                    entry(Instant.class, NOON),
                    entry(OrderId.class, ID),
                    entry(CancelReason.class, CancelReason.STOCK_OUT),
                    entry(Order.Cancellation.class, BY_STAFF),
                    entry(Conditions.class, UNPAID.conditions()),
                    entry(BillingBasis.class, BillingBasis.of(1, true)),
                    entry(Fulfilment.class, TO_ADDRESS),
                    entry(FulfilmentHold.class, FulfilmentHold.DISPUTE),
                    entry(Shipment.class, PARCEL),
                    entry(Pickup.class, new Pickup(STORE.id(), "123456", NOON, 0, null, null)),
                    entry(
                            OfflinePayment.class,
                            new OfflinePayment(
                                    PaymentMethod.TRANSFER, 1, NOON, null, 0, List.of(), null)));

    static Stream<Method> setters() {
        return Stream.of(OrderBuilder.class.getMethods())
                .filter(it -> it.getReturnType() == OrderBuilder.class)
                .filter(it -> it.getParameterCount() == 1);
    }

    @ParameterizedTest
    @MethodSource("setters")
    void a_setter_sets_only_the_field_of_its_name(Method setter)
            throws ReflectiveOperationException {
        var value = SAMPLES.get(setter.getParameterTypes()[0]);
        var field = "state." + setter.getName();

        var order = ((OrderBuilder) setter.invoke(builder(), value)).build(PLACEMENT);

        assertThat(order).extracting(field).isNotNull().isEqualTo(value);
        assertThat(order)
                .extracting("state")
                .usingRecursiveComparison()
                .ignoringFields(setter.getName())
                .isEqualTo(new OrderState(Checkout.NONE, UNPAID.bill(), UNPAID.status(), 2, NOON));
    }

    @Test
    void the_grace_period_is_restored() {
        var order = builder().grace(true, NOON).build(PLACEMENT);

        assertThat(order.grace())
                .extracting(GracePeriod::isCustomerAtProvider, GracePeriod::endsAt)
                .containsExactly(true, NOON);
    }

    @Test
    void a_builder_cannot_change_the_order_that_it_built() {
        var builder = builder();
        builder.build(PLACEMENT);

        assertThatIllegalStateException().isThrownBy(() -> builder.dueAt(NOON));
    }

    private static OrderBuilder builder() {
        return new OrderBuilder(Checkout.NONE, UNPAID.bill(), UNPAID.status(), 2, NOON);
    }
}
