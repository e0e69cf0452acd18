package com.winemall.order.sales;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.ProductId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an operator decides about a sale event.
///
/// @param price of one unit in minor units; absent for the list price
/// @param startsAt planned start
/// @param perCustomer units that one customer may have, paid or not
/// @param waitingLine whether customers may queue once the event is sold out
/// @param arrivalsPerSecond rate of the waiting room; absent for the default
/// @param tiers empty if it opens to all at once; see [Waves]
/// @param paymentWindow time to pay for customers who get units from its queue or for a wish;
///   absent for the shop's
public record EventPlan(
        String name,
        ProductId productId,
        int quantity,
        @JsonInclude @Nullable Long price,
        Instant startsAt,
        Instant endsAt,
        int perCustomer,
        boolean waitingLine,
        @Nullable Integer arrivalsPerSecond,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Tier> tiers,
        @Nullable Duration paymentWindow,
        @JsonIgnore Safeguards safeguards) {

    public static final int QUANTITY_MAX = 1_000_000;

    /// The maximum quantity of an order line.
    public static final int PER_CUSTOMER_MAX = 999;

    /// Truncates times to microseconds, as the database does.
    public EventPlan {
        startsAt = startsAt.truncatedTo(ChronoUnit.MICROS);
        endsAt = endsAt.truncatedTo(ChronoUnit.MICROS);
        paymentWindow =
                paymentWindow == null ? null : paymentWindow.truncatedTo(ChronoUnit.SECONDS);
        tiers = tiers.stream().map(Tier::inMicros).toList();
    }

    /// With those values of the other plan that can change while the event is open.
    EventPlan adjustedTo(EventPlan other) {
        return with(quantity, price, other.endsAt, other.paymentWindow);
    }

    EventPlan withQuantity(int units) {
        return with(units, price, endsAt, paymentWindow);
    }

    EventPlan pricedAt(long unitPrice) {
        return with(quantity, unitPrice, endsAt, paymentWindow);
    }

    /// With the shop's payment window, unless it has its own.
    public EventPlan orPayableWithin(Duration ofShop) {
        return paymentWindow == null ? with(quantity, price, endsAt, ofShop) : this;
    }

    private EventPlan with(
            int units, @Nullable Long nextPrice, Instant end, @Nullable Duration window) {
        return new EventPlan(
                name,
                productId,
                units,
                nextPrice,
                startsAt,
                end,
                perCustomer,
                waitingLine,
                arrivalsPerSecond,
                tiers,
                window,
                safeguards);
    }
}
