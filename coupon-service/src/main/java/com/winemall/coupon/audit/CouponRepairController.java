package com.winemall.coupon.audit;

import com.winemall.audit.order.CouponRepairApi;
import com.winemall.audit.order.OrderTrace;
import com.winemall.coupon.code.NormalizedCode;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.UUID;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CouponRepairController implements CouponRepairApi {

    private final CouponRepairRepository repository;
    private final TransactionOperations transaction;
    private final Clock clock;

    CouponRepairController(
            CouponRepairRepository repository, TransactionOperations transaction, Clock clock) {
        this.repository = repository;
        this.transaction = transaction;
        this.clock = clock;
    }

    @RolesAllowed("ADMIN")
    @Override
    public OrderTrace trace(UUID id) {
        return repository.trace(id);
    }

    @RolesAllowed("ADMIN")
    @Override
    public boolean redeem(UUID id, LostRedemption body, boolean preview) {
        return transaction.execute(_ -> redeemLocked(id, body, preview));
    }

    private boolean redeemLocked(UUID id, LostRedemption body, boolean preview) {
        var code = NormalizedCode.of(body.couponCode()).map(NormalizedCode::symbols).orElse("");
        // Commands lock the coupon, too, before they read its redemptions.
        boolean isRedeemable = repository.lockAssigned(code) && !repository.hasRedemption(id, code);
        if (isRedeemable && !preview) {
            repository.addRedemption(id, code, body.discount(), clock.instant());
        }
        return isRedeemable;
    }
}
