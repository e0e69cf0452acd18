package com.winemall.order.sales.core.sale;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.ProductId;
import com.winemall.settings.payment.OfferedMethod;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A sale's configuration. Allocations use the defaults for the release-only fields `perCustomer`,
/// `hasWaitlist`, `arrivalsPerSecond`, `tiers` and `safeguards`.
///
/// @param name the sale name
/// @param productId the product ID
/// @param quantity the number of units (bottles or cases) in the sale
/// @param price the unit price, in minor units of the shop's currency; null if the list price
///   applies and is not yet known
/// @param startsAt when the sale is scheduled to start
/// @param endsAt when the sale ends
/// @param perCustomer the purchase limit per customer, counting paid and unpaid units
/// @param hasWaitlist whether customers can join a waitlist once the release sells out
/// @param arrivalsPerSecond the entry queue's admission rate, in customers per second, or 0 for no
///   limit; defaults to 2,000
/// @param tiers the access tiers, in opening order. Without tiers, the sale opens to all customers
///   at once
/// @param paymentWindow the payment window for waitlist, ballot, allocation request and
///   staff-placed orders, as an ISO 8601 duration; absent for the shop's default, which a release
///   or ballot adopts when it opens
/// @param safeguards the protection against bots and duplicate accounts
/// @param message the message in an allocation's offers, visible only to staff and listed customers
/// @param paymentMethods the accepted payment methods; defaults to all of the shop's methods
/// @param minimumBottles the minimum order size across the sale's wines, in bottles; 0 for no
///   minimum
/// @param ballot the schedule and rules; ballots only
@RecordBuilder
public record SalePlan(
        String name,
        ProductId productId,
        int quantity,
        @JsonInclude @Nullable Long price,
        Instant startsAt,
        Instant endsAt,
        int perCustomer,
        boolean hasWaitlist,
        @Nullable Integer arrivalsPerSecond,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Tier> tiers,
        @Nullable Duration paymentWindow,
        @JsonIgnore Safeguards safeguards,
        @JsonIgnore @Nullable String message,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OfferedMethod> paymentMethods,
        @JsonIgnore int minimumBottles,
        @JsonIgnore @Nullable BallotTerms ballot)
        implements SalePlanBuilder.With {

    public static final int QUANTITY_MAX = 1_000_000;
    public static final int MESSAGE_LENGTH_MAX = 2_000;

    /// The maximum quantity of an order line.
    public static final int PER_CUSTOMER_MAX = 999;

    /// Truncates times to microseconds, as the database does. A blank message is no message.
    public SalePlan {
        startsAt = startsAt.truncatedTo(ChronoUnit.MICROS);
        endsAt = endsAt.truncatedTo(ChronoUnit.MICROS);
        paymentWindow =
                paymentWindow == null ? null : paymentWindow.truncatedTo(ChronoUnit.SECONDS);
        tiers = tiers.stream().map(Tier::inMicros).toList();
        message = message == null || message.isBlank() ? null : message.strip();
    }

    /// Returns whether one of the terms that only releases have differs from its default.
    public boolean hasReleaseTerms() {
        return perCustomer != 1
                || hasWaitlist
                || arrivalsPerSecond != null
                || !tiers.isEmpty()
                || !safeguards.equals(Safeguards.NONE);
    }

    /// Returns whether this plan can use the allotment of the other plan.
    public boolean hasWineAndPriceOf(SalePlan other) {
        return productId.equals(other.productId) && Objects.equals(price, other.price);
    }

    /// Returns whether each customer can use all the payment methods that the other plan allows
    /// them.
    public boolean hasAllMethodsOf(SalePlan other) {
        return paymentMethods.isEmpty()
                || (!other.paymentMethods.isEmpty()
                        && other.paymentMethods.stream()
                                .allMatch(method ->
                                        paymentMethods.stream()
                                                .anyMatch(it -> it.includes(method))));
    }

    public Duration timeToPay(Duration ofShop) {
        return Objects.requireNonNullElse(paymentWindow, ofShop);
    }

    public SalePlan between(Instant start, Instant end) {
        return with().startsAt(start).endsAt(end).build();
    }

    /// Takes over those values of the other plan that can change while a release is open.
    public SalePlan adjustedTo(SalePlan other) {
        return with().endsAt(other.endsAt)
                .paymentWindow(other.paymentWindow)
                .paymentMethods(other.paymentMethods)
                .build();
    }

    /// Returns the plan of another item of the same offer.
    public SalePlan forWine(
            ProductId wine, int units, @Nullable Long unitPrice, int limit, List<Tier> ownTiers) {
        return with().productId(wine)
                .quantity(units)
                .price(unitPrice)
                .perCustomer(limit)
                .tiers(ownTiers)
                .build();
    }

    /// Returns the shared terms of this plan with the wine and the numbers of another item. If the
    /// number of tiers differs, that item gets this plan's tiers.
    public SalePlan withWineOf(SalePlan other) {
        var itemTiers = new ArrayList<>(tiers);
        if (itemTiers.size() == other.tiers.size()) {
            for (int i = 0; i < itemTiers.size(); i++) {
                var numbers = other.tiers.get(i);
                itemTiers.set(i, itemTiers.get(i).with(numbers.quantity(), numbers.perCustomer()));
            }
        }
        return forWine(other.productId, other.quantity, other.price, other.perCustomer, itemTiers);
    }

    public SalePlan pricedAt(long unitPrice) {
        return withPrice(unitPrice);
    }

    /// Fills in the shop's payment window, unless the plan has its own.
    public SalePlan orPayableWithin(Duration ofShop) {
        return paymentWindow == null ? withPaymentWindow(ofShop) : this;
    }
}
