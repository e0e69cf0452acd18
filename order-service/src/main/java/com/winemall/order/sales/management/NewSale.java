package com.winemall.order.sales.management;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.payments.PaymentMethodForm;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.Tier;
import com.winemall.order.sales.story.StoryForm;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to create a release, allocation or ballot.
///
/// @param name the sale name
/// @param productId the product ID, for a single-wine sale
/// @param quantity the number of units (bottles or cases) in the sale
/// @param price the unit price, in minor units of the shop's currency; defaults to the list price
/// @param items the wines on offer; use instead of `productId`, `quantity` and `price`
/// @param minimumBottles the minimum order size in bottles, if any
/// @param startsAt when the sale is scheduled to start
/// @param endsAt when the sale ends
/// @param perCustomer the purchase limit per customer, in units; defaults to 1
/// @param hasWaitlist whether customers can join a waitlist once the release sells out; defaults to
///   false
/// @param arrivalsPerSecond the entry queue's admission rate, in customers per second, or 0 for no
///   limit; defaults to 2,000
/// @param tiers the access tiers, in opening order. Without tiers, the sale opens to all customers
///   at once
/// @param paymentWindow the payment window for waitlist, ballot, allocation request and
///   staff-placed orders, as an ISO 8601 duration; defaults to the shop's setting
/// @param safeguards the protection against bots and duplicate accounts
/// @param kind the sale type; defaults to a release
/// @param ballot the schedule and rules; ballots only
/// @param leftover the destination of the allocation's unclaimed units
/// @param message the message included in offers; allocations only
/// @param paymentMethods the accepted payment methods; defaults to the shop's methods
/// @param story the sale's promotional text and image
@WineOrItems
record NewSale(
        @NotBlank
                @Size(max = 200)
                @Pattern(regexp = "\\P{Cc}*", message = "must have no control characters")
                String name,
        @Nullable UUID productId,
        @Nullable @Min(1) @Max(SalePlan.QUANTITY_MAX) Integer quantity,
        @Nullable @Min(1) @Max(NewSale.PRICE_MAX) Long price,
        @Nullable @Size(min = 1, max = Offer.ITEMS_MAX) List<@Valid @NotNull NewSaleItem> items,
        @Nullable @Min(0) @Max(NewSale.MINIMUM_MAX) Integer minimumBottles,
        @NotNull Instant startsAt,
        @NotNull Instant endsAt,
        @Nullable @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer perCustomer,
        @Nullable Boolean hasWaitlist,
        @Nullable @Min(0) @Max(NewSale.ARRIVALS_MAX) Integer arrivalsPerSecond,
        @Nullable @Size(max = NewSale.TIERS_MAX) List<@Valid @NotNull Tier> tiers,
        @Nullable Duration paymentWindow,
        @Nullable Safeguards safeguards,
        @Nullable SaleKind kind,
        @Nullable @Valid BallotForm ballot,
        @Nullable @Valid Leftover leftover,
        @Nullable @Size(max = SalePlan.MESSAGE_LENGTH_MAX) String message,
        @Nullable List<@Valid @NotNull PaymentMethodForm> paymentMethods,
        @Nullable @Valid StoryForm story) {

    static final long PRICE_MAX = 1_000_000_000_000L;
    static final int ARRIVALS_MAX = 1_000_000;
    static final int MINIMUM_MAX = 999;
    static final int TIERS_MAX = 10;

    private static final Duration PAYMENT_WINDOW_MAX = Duration.ofDays(30);
    private static final Duration AHEAD_MAX = Duration.ofDays(3_660);

    /// @throws ProblemException if a plan is invalid, or two have the same wine
    static List<SalePlan> requireValid(SaleKind kind, List<SalePlan> plans, Instant now) {
        if (plans.stream().map(SalePlan::productId).distinct().count() < plans.size()) {
            throw ProblemException.invalid("items", "must name each wine once");
        }
        return plans.stream().map(it -> requireValid(kind, it, now)).toList();
    }

    /// @throws ProblemException if times or tiers are invalid, or are too far from now
    static SalePlan requireValid(SaleKind kind, SalePlan plan, Instant now) {
        List<InvalidField> problems = new ArrayList<>();
        var start = plan.startsAt();
        var end = plan.endsAt();
        require(end.isAfter(start), "endsAt", "must be after startsAt", problems);
        require(end.isAfter(now), "endsAt", "must be in the future", problems);
        require(!end.isAfter(now.plus(AHEAD_MAX)), "endsAt", "must not be so far away", problems);
        require(!start.isBefore(Instant.EPOCH), "startsAt", "must not be so long ago", problems);
        var window = plan.paymentWindow();
        require(
                window == null
                        || (window.isPositive() && window.compareTo(PAYMENT_WINDOW_MAX) <= 0),
                "paymentWindow",
                "must be from PT1S to P30D",
                problems);
        require(
                kind != SaleKind.ALLOCATION || !plan.hasReleaseTerms(),
                "kind",
                "ALLOCATION has no perCustomer, hasWaitlist, arrivalsPerSecond, tiers or safeguards",
                problems);
        require(
                kind == SaleKind.ALLOCATION || plan.message() == null,
                "message",
                "is for the kind ALLOCATION",
                problems);
        requireValidSafeguards(plan, problems);
        BallotForm.requireValid(kind, plan, problems);
        if (!plan.tiers().isEmpty()) {
            requireValidTiers(plan, problems);
        }
        if (!problems.isEmpty()) {
            throw ProblemException.invalid(problems);
        }
        return plan;
    }

    private static void requireValidSafeguards(SalePlan plan, List<InvalidField> problems) {
        var window = plan.safeguards().lotteryWindow();
        require(
                window == null
                        || (window.isPositive()
                                && window.compareTo(Safeguards.LOTTERY_WINDOW_MAX) <= 0),
                "safeguards.lotteryWindow",
                "must be from PT1S to PT10M",
                problems);
        var confirmed = plan.safeguards().confirmedBefore();
        require(
                confirmed == null
                        || (confirmed.isAfter(Instant.EPOCH) && confirmed.isBefore(plan.endsAt())),
                "safeguards.confirmedBefore",
                "must be after 1970, and before endsAt",
                problems);
    }

    /// Checks the tiers. The last tier must be open to all customers, and offer all units that are
    /// left.
    private static void requireValidTiers(SalePlan plan, List<InvalidField> problems) {
        var tiers = plan.tiers();
        var opensAt = tiers.getFirst().opensAt();
        require(opensAt.equals(plan.startsAt()), "tiers[0].opensAt", "must be startsAt", problems);
        for (int i = 1; i < tiers.size(); i++) {
            require(
                    tiers.get(i).opensAt().isAfter(tiers.get(i - 1).opensAt()),
                    "tiers[" + i + "].opensAt",
                    "must be after that of the tier before",
                    problems);
        }
        for (int i = 0; i < tiers.size(); i++) {
            require(
                    tiers.get(i).groupId() == null
                            || (tiers.get(i).grade() == null && i < tiers.size() - 1),
                    "tiers[" + i + "].groupId",
                    "must be absent in a tier with a grade, and in the last tier",
                    problems);
        }
        var last = tiers.getLast();
        var field = "tiers[" + (tiers.size() - 1) + "].";
        require(
                last.opensAt().isBefore(plan.endsAt()),
                field + "opensAt",
                "must be before endsAt",
                problems);
        require(
                last.grade() == null,
                field + "grade",
                "must be absent: the last tier is for all",
                problems);
        require(
                last.quantity() == null,
                field + "quantity",
                "must be absent: the last tier has what is left",
                problems);
    }

    static void require(
            boolean isValid, String field, String message, List<InvalidField> problems) {
        if (!isValid) {
            problems.add(new InvalidField(field, message));
        }
    }

    /// Returns the plan of each item.
    List<SalePlan> plans(Beacon beacon) {
        if (items == null) {
            var wine = Objects.requireNonNull(productId);
            return List.of(plan(wine, Objects.requireNonNull(quantity), beacon));
        }
        if (productId != null || quantity != null || price != null) {
            throw ProblemException.invalid("items", "replace productId, quantity and price");
        }
        var shared = plan(items.getFirst().productId(), items.getFirst().quantity(), beacon);
        return items.stream().map(it -> it.planIn(shared)).toList();
    }

    private SalePlan plan(UUID wine, int units, Beacon beacon) {
        return new SalePlan(
                name,
                new ProductId(wine),
                units,
                price,
                startsAt,
                endsAt,
                Objects.requireNonNullElse(perCustomer, 1),
                Objects.requireNonNullElse(hasWaitlist, false),
                arrivalsPerSecond,
                Objects.requireNonNullElse(tiers, List.of()),
                paymentWindow,
                Objects.requireNonNullElse(safeguards, Safeguards.NONE),
                message,
                paymentMethods == null
                        ? List.of()
                        : PaymentMethodForm.offered("paymentMethods", paymentMethods),
                Objects.requireNonNullElse(minimumBottles, 0),
                ballot == null ? null : ballot.terms(beacon));
    }
}
