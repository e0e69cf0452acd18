package com.winemall.order.sales.management;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.payments.PaymentMethodForm;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.Tier;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.Patch;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A partial update of a sale. Omitted fields are unchanged.
///
/// @param name the sale name
/// @param productId the product ID
/// @param quantity the number of units (bottles or cases) in the sale
/// @param price the unit price, in minor units of the shop's currency; null resets it to the list
///   price
/// @param items the wines on offer, replacing all existing items
/// @param minimumBottles the minimum order size, in bottles; null removes the minimum
/// @param startsAt when the sale is scheduled to start
/// @param endsAt when the sale ends
/// @param perCustomer the purchase limit per customer, in units
/// @param hasWaitlist whether customers can join a waitlist once the release sells out
/// @param arrivalsPerSecond the entry queue's admission rate, in customers per second, or 0 for no
///   limit; null resets it to the default
/// @param tiers the access tiers; null opens the sale to all customers at once
/// @param paymentWindow the payment window for waitlist, ballot, allocation request and
///   staff-placed orders, as an ISO 8601 duration; null resets it to the shop's default
/// @param safeguards the bot protection settings, replaced as a whole; null removes them
/// @param ballot the ballot's schedule and rules, replaced as a whole
/// @param message the message in an allocation's future offers; null removes it
/// @param paymentMethods the accepted payment methods; null resets them to the shop's methods
@SuppressWarnings("NullableOptional") // null: unchanged
record SalePatch(
        @Nullable
                @Size(max = 200)
                @Pattern(
                        regexp = "\\P{Cc}*[^\\s\\p{Cc}]\\P{Cc}*",
                        message = "must have a letter, and no control characters")
                String name,
        @Nullable UUID productId,
        @Nullable @Min(1) @Max(SalePlan.QUANTITY_MAX) Integer quantity,
        @Nullable Optional<@Min(1) @Max(NewSale.PRICE_MAX) Long> price,
        @Nullable @Size(min = 1, max = Offer.ITEMS_MAX) List<@Valid @NotNull NewSaleItem> items,
        @Nullable Optional<@Min(0) @Max(NewSale.MINIMUM_MAX) Integer> minimumBottles,
        @Nullable Instant startsAt,
        @Nullable Instant endsAt,
        @Nullable @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer perCustomer,
        @Nullable Boolean hasWaitlist,
        @Nullable Optional<@Min(0) @Max(NewSale.ARRIVALS_MAX) Integer> arrivalsPerSecond,
        @Nullable Optional<@Size(max = NewSale.TIERS_MAX) List<@Valid @NotNull Tier>> tiers,
        @Nullable Optional<Duration> paymentWindow,
        @Nullable Optional<Safeguards> safeguards,
        @Nullable @Valid BallotForm ballot,
        @Nullable Optional<@Size(max = SalePlan.MESSAGE_LENGTH_MAX) String> message,
        @Nullable Optional<List<@Valid @NotNull PaymentMethodForm>> paymentMethods)
        implements Patch {

    /// Returns the plan of each item that the offer is to have.
    ///
    /// @param wine the ID of the product whose quantity, price and limits change, or null for the
    ///   first item
    List<SalePlan> applyTo(Offer offer, @Nullable UUID wine, Beacon beacon) {
        var target = SaleFinder.itemOf(offer, wine);
        var changed = applyTo(target.plan(), beacon);
        if (items == null) {
            return offer.items().stream()
                    .map(it -> it.equals(target) ? changed : changed.withWineOf(it.plan()))
                    .toList();
        }
        if (productId != null || quantity != null || price != null) {
            throw ProblemException.invalid("items", "replace productId, quantity and price");
        }
        return items.stream().map(it -> planOf(it, offer, changed, beacon)).toList();
    }

    /// A wine keeps the limits that the request does not name, and the price of its allotment.
    private SalePlan planOf(NewSaleItem form, Offer offer, SalePlan changed, Beacon beacon) {
        var before = offer.item(new ProductId(form.productId())).orElse(null);
        if (before == null) {
            return form.planIn(changed);
        }
        var plan = form.planIn(applyTo(before.plan(), beacon));
        var fixed = before.status() == SaleStatus.SCHEDULED ? null : before.plan().price();
        return form.price() == null && fixed != null ? plan.pricedAt(fixed) : plan;
    }

    private SalePlan applyTo(SalePlan plan, Beacon beacon) {
        return new SalePlan(
                Objects.requireNonNullElse(name, plan.name()),
                productId == null ? plan.productId() : new ProductId(productId),
                Objects.requireNonNullElse(quantity, plan.quantity()),
                price == null ? plan.price() : price.orElse(null),
                Objects.requireNonNullElse(startsAt, plan.startsAt()),
                Objects.requireNonNullElse(endsAt, plan.endsAt()),
                Objects.requireNonNullElse(perCustomer, plan.perCustomer()),
                Objects.requireNonNullElse(hasWaitlist, plan.hasWaitlist()),
                arrivalsPerSecond == null
                        ? plan.arrivalsPerSecond()
                        : arrivalsPerSecond.orElse(null),
                tiers == null ? plan.tiers() : tiers.orElse(List.of()),
                paymentWindow == null ? plan.paymentWindow() : paymentWindow.orElse(null),
                safeguards == null ? plan.safeguards() : safeguards.orElse(Safeguards.NONE),
                message == null ? plan.message() : message.orElse(null),
                paymentMethods == null
                        ? plan.paymentMethods()
                        : PaymentMethodForm.offered(
                                "paymentMethods", paymentMethods.orElse(List.of())),
                minimumBottles == null ? plan.minimumBottles() : minimumBottles.orElse(0),
                ballot == null ? plan.ballot() : ballot.terms(beacon));
    }
}
