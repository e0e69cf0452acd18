package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.Discount;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.coupon.redemption.AssignedCoupon;
import com.winemall.coupon.redemption.Redemption;
import com.winemall.coupon.redemption.RedemptionBatch;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/// The tables of coupon-service, around the real [RedemptionBatch].
final class SimulatedCoupons implements SimulatedService {

    static final NormalizedCode CODE = new NormalizedCode("0123456789ABCDEF");
    static final CustomerId OWNER = new CustomerId(new UUID(2, 0));

    private final Network network;
    private final List<AssignedCoupon> coupons = new ArrayList<>();
    private final Map<OrderId, Redemption> redemptions = new LinkedHashMap<>();
    private SimulatedService orchestrator;

    SimulatedCoupons(Network network) {
        this.network = network;
    }

    /// Begins with the coupon [#CODE].
    ///
    /// @param discount the discount, in won
    SimulatedCoupons(Network network, long discount, Instant validUntil) {
        this(network);
        add(
                new AssignedCoupon(
                        CODE,
                        OWNER,
                        new CouponTerms(
                                new Discount(Discount.Kind.AMOUNT, discount, null),
                                0,
                                new CouponTerms.Validity(null, validUntil))));
    }

    void add(AssignedCoupon coupon) {
        coupons.add(coupon);
    }

    void answersTo(SimulatedService saga) {
        orchestrator = saga;
    }

    @Override
    public String name() {
        return "coupon-service";
    }

    @Override
    public Following handle(Message message) {
        var batch = new RedemptionBatch(network.now(), coupons, redemptions.values());
        var reply = batch.handle((CouponCommand) message);
        batch.changed().forEach(it -> redemptions.put(it.orderId(), it));
        var used =
                redemptions.values().stream()
                        .filter(it -> isUsedBy(it.orderId()))
                        .map(Redemption::code)
                        .toList();
        if (Set.copyOf(used).size() < used.size()) {
            throw new Violation("two orders use one coupon");
        }
        return Following.nothing().then(orchestrator, reply);
    }

    boolean isUsedBy(OrderId order) {
        return redemptions.containsKey(order)
                && redemptions.get(order).state() instanceof Redemption.State.Redeemed;
    }
}
