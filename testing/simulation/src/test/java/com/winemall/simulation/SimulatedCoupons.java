package com.winemall.simulation;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.Discount;
import com.winemall.coupon.campaign.DiscountCode;
import com.winemall.coupon.campaign.DiscountCodeUsage;
import com.winemall.coupon.campaign.EligibleLines;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.coupon.redemption.AssignedCoupon;
import com.winemall.coupon.redemption.Redemption;
import com.winemall.coupon.redemption.RedemptionBatch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// The tables of coupon-service, around the real [RedemptionBatch].
final class SimulatedCoupons implements SimulatedService {

    static final NormalizedCode CODE = new NormalizedCode("0123456789ABCDEF");
    static final CustomerId OWNER = new CustomerId(new UUID(2, 0));

    static final PromoCode DISCOUNT_CODE = new PromoCode("WELCOME10");

    /// The customers who know the discount code. It has two uses, and one per customer. A
    /// customer's mailbox hash is the text of its ID.
    static final List<CustomerId> CODE_USERS =
            List.of(OWNER, new CustomerId(new UUID(2, 1)), new CustomerId(new UUID(2, 2)));

    private static final int USES_MAX = 2;

    private final Network network;
    private final List<DiscountCode> discountCodes = new ArrayList<>();
    private final List<AssignedCoupon> coupons = new ArrayList<>();
    private final Map<OrderId, Redemption> redemptions = new LinkedHashMap<>();
    private SimulatedService orchestrator;

    SimulatedCoupons(Network network) {
        this.network = network;
    }

    /// Begins with the coupon [#CODE] and the [#DISCOUNT_CODE], on the same terms.
    ///
    /// @param discount the discount, in won
    SimulatedCoupons(Network network, long discount, Instant validUntil) {
        this(network);
        var terms =
                new CouponTerms(
                        new Discount(Discount.Kind.AMOUNT, discount, null),
                        0,
                        new CouponTerms.Validity(null, validUntil));
        add(new AssignedCoupon(CODE, OWNER, terms));
        discountCodes.add(
                new DiscountCode(
                        new CampaignId(new UUID(2, 3)),
                        DISCOUNT_CODE.value(),
                        terms,
                        EligibleLines.ALL,
                        USES_MAX,
                        1,
                        1));
    }

    void add(AssignedCoupon coupon) {
        coupons.add(coupon);
    }

    void repliesTo(SimulatedService saga) {
        orchestrator = saga;
    }

    @Override
    public String name() {
        return "coupon-service";
    }

    @Override
    public Following handle(Message message) {
        var users = discountCodeUsers();
        var usages =
                discountCodes.stream()
                        .map(code ->
                                new DiscountCodeUsage(
                                        code,
                                        users.size(),
                                        oneEach(users.stream().map(CustomerId::toString).toList())))
                        .toList();
        var batch = new RedemptionBatch(network.now(), coupons, usages, redemptions.values());
        batch.limitAttempts(oneEach(CODE_USERS));
        var reply = batch.handle((CouponCommand) message);
        batch.changed().forEach(it -> redemptions.put(it.orderId(), it));
        checkLimits();
        return Following.nothing().then(orchestrator, reply);
    }

    private void checkLimits() {
        var used =
                redemptions.values().stream()
                        .filter(it -> isUsedBy(it.orderId()))
                        .map(Redemption::code)
                        .filter(Objects::nonNull)
                        .toList();
        if (Set.copyOf(used).size() < used.size()) {
            throw new Violation("two orders use one coupon");
        }
        var users = discountCodeUsers();
        if (users.size() > USES_MAX || Set.copyOf(users).size() < users.size()) {
            throw new Violation("the discount code exceeds a limit: " + users);
        }
    }

    /// Returns the customer of each live use.
    private List<CustomerId> discountCodeUsers() {
        List<CustomerId> users = new ArrayList<>();
        for (var redemption : redemptions.values()) {
            if (redemption.state() instanceof Redemption.State.Redeemed it && it.use() != null) {
                users.add(it.use().customer());
            }
        }
        return users;
    }

    private static <T> Map<T, Integer> oneEach(List<T> customers) {
        return customers.stream().collect(Collectors.toMap(customer -> customer, _ -> 1));
    }

    boolean isUsedBy(OrderId order) {
        return redemptions.containsKey(order)
                && redemptions.get(order).state() instanceof Redemption.State.Redeemed;
    }
}
