package com.winemall.order.orders.core.order;

import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.LineItem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Everything that is stored about an order, by subject. Each component of these records is the
/// column of the same name in `customer_order`, so a new field needs only a migration besides.
///
/// @param conditions null until the order is placed
/// @param offlinePayment null unless the customer has chosen to pay at pick-up or by transfer
@RecordBuilder
public record OrderState(
        Placement placement,
        Checkout checkout,
        @Nullable Conditions conditions,
        Progress progress,
        PaymentDeadline deadline,
        Billing billing,
        @Nullable OfflinePayment offlinePayment,
        Corrections corrections,
        Holds holds,
        Handover handover)
        implements OrderStateBuilder.With {

    /// Returns the state of a new order, about which the saga has yet to decide.
    static OrderState pending(
            Placement placement,
            List<LineItem> lines,
            Checkout checkout,
            @Nullable Fulfilment fulfilment,
            OrderTimes times) {
        return new OrderState(
                placement,
                checkout,
                null,
                Progress.pending(placement.at(), times),
                PaymentDeadline.NONE,
                Billing.unpriced(lines),
                null,
                Corrections.NONE,
                Holds.NONE,
                Handover.NONE.withFulfilment(fulfilment));
    }
}
