package com.winemall.order.orders.storage;

import com.winemall.order.orders.core.billing.BilledOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.Billing;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.Corrections;
import com.winemall.order.orders.core.order.Handover;
import com.winemall.order.orders.core.order.Holds;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderState;
import com.winemall.order.orders.core.order.PaymentDeadline;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.order.Progress;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Orders as rows of `customer_order`. A component of [OrderState]'s records is listed here only if
/// its column has another name or type.
public final class OrderRowMapper {

    private static final RecordMapper<OrderState> STATE =
            RecordMapper.of(OrderState.class)
                    .flatten(
                            Placement.class,
                            Placement.Terms.class,
                            Checkout.class,
                            Order.Staff.class,
                            Conditions.class,
                            VatRate.class,
                            Progress.class,
                            Order.Cancellation.class,
                            PaymentDeadline.class,
                            Billing.class,
                            Bill.class,
                            Corrections.class,
                            Holds.class,
                            Handover.class,
                            Shipment.class)
                    .rename("placement.at", "placed_at")
                    .rename("unattendedPaymentWindow", "unattended_payment_seconds")
                    .rename("retryTime", "retry_seconds")
                    .rename("placedBy.id", "placed_by")
                    .rename("placedBy.name", "placed_by_name")
                    .rename("conditions.delivery", "delivery_rate")
                    .rename("vat.zone", "vat_zone")
                    .rename("vat.percent", "vat_percent")
                    .rename("cancellation.reason", "cancel_reason")
                    .rename("cancellation.note", "cancel_note")
                    .rename("cancellation.message", "cancel_message")
                    .json("unitsKept")
                    .json("withdrawnNumbers")
                    .nullFor("withdrawnNumbers", List.of())
                    .nullFor("basis", BillingBasis.NONE);

    /// Lists and reports filter by the derived columns.
    static final SqlTable<OrderState> TABLE =
            SqlTable.of("customer_order", "id", STATE)
                    .derive("total", "bigint", it -> it.billing().bill().total())
                    .derive("money_balance", "bigint", it -> new Order(it).offline().moneyBalance())
                    .derive("refunded", "boolean", it -> new Order(it).isRefunded());

    /// The few columns that the steps of a payment change. Any other change takes the full update.
    static final SqlTable<OrderState> PAYMENT_STEP =
            TABLE.only(
                    "status",
                    "due_at",
                    "saga_version",
                    "is_customer_at_provider",
                    "payment_hold",
                    "version",
                    "updated_at");

    public static final String SELECT = TABLE.select();

    public static final RecordMapper<BilledOrder> BILLED =
            RecordMapper.of(BilledOrder.class)
                    .flatten(Billing.class, Bill.class)
                    .nullFor("basis", BillingBasis.NONE);

    private OrderRowMapper() {}

    public static Order order(ResultSet row, int number) throws SQLException {
        return new Order(STATE.mapRow(row, number));
    }

    static boolean isPaymentStep(Order order) {
        return PAYMENT_STEP.covers(order.stateBefore(), order.state());
    }

    public static @Nullable Fulfilment fulfilment(ResultSet row) throws SQLException {
        record Choice(@Nullable Fulfilment fulfilment) {}
        return RecordMapper.read(row, Choice.class).fulfilment();
    }
}
