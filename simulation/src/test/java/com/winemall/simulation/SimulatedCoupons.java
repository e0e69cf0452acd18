package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.Discount;
import com.winemall.coupon.code.Code;
import com.winemall.coupon.redemption.AssignedCoupon;
import com.winemall.coupon.redemption.Redemption;
import com.winemall.coupon.redemption.RedemptionBatch;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// The tables of coupon-service for one coupon, around the real [RedemptionBatch].
final class SimulatedCoupons implements SimulatedService {

    static final Code CODE = new Code("0123456789ABCDEF");
    static final CustomerId OWNER = new CustomerId(new UUID(2, 0));

    private final Network network;
    private final AssignedCoupon coupon;
    private final Map<OrderId, Redemption> redemptions = new LinkedHashMap<>();
    private SimulatedService orchestrator;

    /// @param discount in won
    SimulatedCoupons(Network network, long discount, Instant validUntil) {
        this.network = network;
        this.coupon =
                new AssignedCoupon(
                        CODE,
                        OWNER,
                        new CouponTerms(
                                new Discount(Discount.Kind.AMOUNT, discount, null),
                                0,
                                new CouponTerms.Validity(null, validUntil)));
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
        var batch = new RedemptionBatch(network.now(), List.of(coupon), redemptions.values());
        var reply = batch.handle((CouponCommand) message);
        batch.changed().forEach(it -> redemptions.put(it.orderId(), it));
        if (redemptions.keySet().stream().filter(this::isUsedBy).count() > 1) {
            throw new Violation("two orders use the coupon");
        }
        return Following.nothing().then(orchestrator, reply);
    }

    boolean isUsedBy(OrderId order) {
        return redemptions.containsKey(order)
                && redemptions.get(order).state() instanceof Redemption.State.Redeemed;
    }
}
