package com.winemall.coupon.redemption;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.CheckCoupon;
import com.winemall.contracts.coupon.CouponCommand.DiscountableLine;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.reply.CouponReply;
import com.winemall.contracts.reply.CouponReply.CouponChecked;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.DiscountCode;
import com.winemall.coupon.campaign.DiscountCodeUsage;
import com.winemall.coupon.campaign.EligibleLines;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.coupon.redemption.Redemption.DiscountCodeUse;
import com.winemall.coupon.redemption.Redemption.State;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks, redeems and returns coupons and discount codes for one batch of saga commands. Commands
/// are idempotent: a duplicate redemption or return changes nothing.
///
/// Not thread-safe. An instance belongs to one transaction, which holds the locks on all its
/// coupons.
public final class RedemptionBatch {

    private final Instant now;
    private final Map<NormalizedCode, AssignedCoupon> coupons = new HashMap<>();
    private final Map<String, DiscountCodeUsage> discountCodes = new HashMap<>();
    private final Map<OrderId, Redemption> redemptions = new HashMap<>();
    private final Map<NormalizedCode, OrderId> orderIds = new HashMap<>();
    private final Map<OrderId, Redemption> changed = new LinkedHashMap<>();
    private final Map<CustomerId, Integer> remainingAttempts = new HashMap<>();
    private final Map<CustomerId, Integer> failedAttempts = new HashMap<>();

    /// @param coupons the assigned coupons that match the commands' codes
    /// @param discountCodes the discount codes that match the other codes
    /// @param redemptions the redemptions of the commands' orders, and of any order that uses one
    ///   of the coupons
    public RedemptionBatch(
            Instant now,
            Collection<AssignedCoupon> coupons,
            Collection<DiscountCodeUsage> discountCodes,
            Collection<Redemption> redemptions) {
        this.now = now;
        coupons.forEach(coupon -> this.coupons.put(coupon.code(), coupon));
        discountCodes.forEach(usage -> this.discountCodes.put(usage.code().code(), usage));
        redemptions.forEach(this::index);
    }

    /// Returns the customers whose new orders use a code that they do not own.
    Set<CustomerId> customersWithUnownedCodes(Collection<? extends CouponCommand> commands) {
        Set<CustomerId> customers = new HashSet<>();
        for (var command : commands) {
            switch (command) {
                case CheckCoupon it when couponOf(it, it.customerId()) == null ->
                        customers.add(it.customerId());
                case RedeemCoupon it
                        when !redemptions.containsKey(it.orderId())
                                && couponOf(it, it.customerId()) == null ->
                        customers.add(it.customerId());
                case CheckCoupon _, RedeemCoupon _, ReturnCoupon _ -> {}
            }
        }
        return customers;
    }

    /// Sets how many invalid codes each customer may still try. Beyond that limit, every code but
    /// the customer's own coupons is reported as UNKNOWN, so that guessing reveals nothing.
    public void limitAttempts(Map<CustomerId, Integer> remaining) {
        remainingAttempts.putAll(remaining);
    }

    public CouponReply handle(CouponCommand command) {
        return switch (command) {
            case CheckCoupon check -> check(check);
            case RedeemCoupon redeem -> redeem(redeem);
            case ReturnCoupon returnCoupon -> returnCoupon(returnCoupon);
        };
    }

    /// Checks a coupon without reserving it, so other orders may use it until this order is served.
    /// A coupon that is not valid yet passes, because it may be valid by then. The minimum subtotal
    /// and the eligible wines are not checked, because the order's lines are not priced yet.
    private CouponReply check(CheckCoupon command) {
        var problem = problem(command, command.customerId(), command.mailboxHash());
        return problem == null || problem == PromoCodeProblem.NOT_YET_VALID
                ? new CouponChecked(command.commandId(), command.orderId())
                : rejected(command, problem);
    }

    private CouponReply redeem(RedeemCoupon command) {
        var redemption = redemptions.get(command.orderId());
        if (redemption == null) {
            redemption = new Redemption(command.orderId(), couponCodeOf(command), decide(command));
            put(redemption);
        }
        return switch (redemption.state()) {
            case State.Redeemed(long discount, _, var use, var terms) ->
                    new CouponRedeemed(
                            command.commandId(),
                            command.orderId(),
                            discount,
                            minimumOf(command, use),
                            use == null ? null : use.eligibleProductIds(),
                            terms);
            case State.Rejected(var problem) -> rejected(command, problem);
            // The order ended before this command arrived.
            case State.Returned _ -> rejected(command, PromoCodeProblem.EXPIRED);
        };
    }

    /// Returns the coupon's minimum subtotal in minor units, or null if it has none.
    private @Nullable Long minimumOf(RedeemCoupon command, @Nullable DiscountCodeUse use) {
        var coupon = couponOf(command);
        long couponMinimum = coupon == null ? 0 : coupon.terms().minimumSubtotal();
        long minimum = use == null ? couponMinimum : use.minimumSubtotal();
        return minimum > 0 ? minimum : null;
    }

    private State decide(RedeemCoupon command) {
        var problem = problem(command, command.customerId(), command.mailboxHash());
        if (problem != null) {
            return new State.Rejected(problem);
        }
        var usage = discountCodeOf(command);
        var terms =
                usage == null
                        ? Objects.requireNonNull(couponOf(command)).terms()
                        : usage.code().terms();
        if (command.subtotal() < terms.minimumSubtotal()) {
            return new State.Rejected(PromoCodeProblem.BELOW_MINIMUM);
        }
        var eligible = usage == null ? EligibleLines.ALL : usage.code().eligibleLines();
        var applied = terms.discount().on(eligible);
        var lines =
                command.lines().stream()
                        .filter(it -> applied.appliesTo(it.productId(), it.type(), it.fullPrice()))
                        .toList();
        if (eligible.isLimited() && lines.isEmpty()) {
            return new State.Rejected(PromoCodeProblem.NO_ELIGIBLE_WINE);
        }
        long amount = lines.stream().mapToLong(DiscountableLine::amount).sum();
        var use = usage == null ? null : takeUse(usage, command, lines);
        return new State.Redeemed(applied.discountOn(amount), now, use, applied);
    }

    private static DiscountCodeUse takeUse(
            DiscountCodeUsage usage, RedeemCoupon command, List<DiscountableLine> lines) {
        usage.addUse(command.mailboxHash());
        var code = usage.code();
        return new DiscountCodeUse(
                code.id(),
                code.revision(),
                command.customerId(),
                command.mailboxHash(),
                code.terms().minimumSubtotal(),
                code.eligibleLines().isLimited()
                        ? lines.stream().map(DiscountableLine::productId).toList()
                        : null);
    }

    /// Matches by ID, because the code may have been closed and created again since.
    private void returnUse(DiscountCodeUse use) {
        discountCodes.values().stream()
                .filter(usage -> usage.code().id().equals(use.codeId()))
                .forEach(usage -> usage.removeUse(use.mailboxHash()));
    }

    /// Returns why the customer cannot use the coupon at any order value, or null if it is usable.
    private @Nullable PromoCodeProblem problem(
            CouponCommand command, CustomerId customer, @Nullable String mailboxHash) {
        var coupon = couponOf(command, customer);
        if (coupon != null) {
            return orderIds.containsKey(coupon.code())
                    ? PromoCodeProblem.USED
                    : validityProblem(coupon.terms());
        }
        var usage = discountCodeOf(command);
        if (usage == null || !hasAttemptLeft(customer)) {
            return recordFailedAttempt(command, customer);
        }
        if (usage.needsConfirmation(mailboxHash)) {
            return PromoCodeProblem.EMAIL_NOT_CONFIRMED;
        }
        return usage.hasUseLeftFor(mailboxHash)
                ? validityProblem(usage.code().terms())
                : PromoCodeProblem.USED;
    }

    private @Nullable PromoCodeProblem validityProblem(CouponTerms terms) {
        var validity = terms.validity();
        if (validity.isOverAt(now)) {
            return PromoCodeProblem.EXPIRED;
        }
        return validity.hasStartedAt(now) ? null : PromoCodeProblem.NOT_YET_VALID;
    }

    private @Nullable AssignedCoupon couponOf(CouponCommand command) {
        return NormalizedCode.of(command.promoCode()).map(coupons::get).orElse(null);
    }

    /// Returns the command's coupon, or null if it is unknown or belongs to another customer.
    private @Nullable AssignedCoupon couponOf(CouponCommand command, CustomerId customer) {
        var coupon = couponOf(command);
        return coupon != null && coupon.owner().equals(customer) ? coupon : null;
    }

    private @Nullable DiscountCodeUsage discountCodeOf(CouponCommand command) {
        return DiscountCode.normalise(command.promoCode()).map(discountCodes::get).orElse(null);
    }

    /// Returns null for a discount code, even if it has the format of a coupon code.
    private @Nullable NormalizedCode couponCodeOf(CouponCommand command) {
        return discountCodeOf(command) == null
                ? NormalizedCode.of(command.promoCode()).orElse(null)
                : null;
    }

    private boolean hasAttemptLeft(CustomerId customer) {
        return failedAttempts.getOrDefault(customer, 0)
                < remainingAttempts.getOrDefault(customer, 0);
    }

    private PromoCodeProblem recordFailedAttempt(CouponCommand command, CustomerId customer) {
        boolean mayDisclose = hasAttemptLeft(customer);
        failedAttempts.merge(customer, 1, Integer::sum);
        return mayDisclose && couponOf(command) != null
                ? PromoCodeProblem.NOT_OWNER
                : PromoCodeProblem.UNKNOWN;
    }

    /// Compensates a redemption. The saga also compensates steps whose reply it has not seen, so a
    /// missing redemption is stored as a tombstone that rejects the late command.
    private CouponReply returnCoupon(ReturnCoupon command) {
        var redemption = redemptions.get(command.orderId());
        if (redemption == null) {
            put(new Redemption(command.orderId(), couponCodeOf(command), new State.Returned(null)));
        } else if (redemption.state() instanceof State.Redeemed redeemed) {
            if (redeemed.use() == null) {
                orderIds.remove(redemption.code());
            } else {
                returnUse(redeemed.use());
            }
            put(redemption.to(new State.Returned(redeemed)));
        }
        return new CouponReturned(command.commandId(), command.orderId());
    }

    private static CouponReply rejected(CouponCommand command, PromoCodeProblem problem) {
        return new CouponRejected(command.commandId(), command.orderId(), problem);
    }

    private void put(Redemption redemption) {
        index(redemption);
        changed.put(redemption.orderId(), redemption);
    }

    private void index(Redemption redemption) {
        redemptions.put(redemption.orderId(), redemption);
        if (redemption.state() instanceof State.Redeemed && redemption.code() != null) {
            orderIds.put(redemption.code(), redemption.orderId());
        }
    }

    /// New and changed redemptions.
    public Collection<Redemption> changed() {
        return changed.values();
    }

    /// The number of invalid codes in this batch for each customer.
    Map<CustomerId, Integer> failedAttempts() {
        return failedAttempts;
    }
}
