package com.winemall.coupon.audit;

import com.winemall.audit.order.CouponRepairApi;
import com.winemall.audit.order.OrderTrace;
import com.winemall.coupon.campaign.DiscountCodeRepository;
import com.winemall.coupon.code.NormalizedCode;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CouponRepairController implements CouponRepairApi {

    private final CouponRepairRepository repository;
    private final DiscountCodeRepository discountCodes;
    private final TransactionOperations transaction;
    private final Clock clock;

    CouponRepairController(
            CouponRepairRepository repository,
            DiscountCodeRepository discountCodes,
            TransactionOperations transaction,
            Clock clock) {
        this.repository = repository;
        this.discountCodes = discountCodes;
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
        var code = NormalizedCode.of(body.promoCode()).map(NormalizedCode::value).orElse("");
        // Commands lock the coupon, too, before they read its redemptions.
        if (!repository.lockAssigned(code)) {
            return redeemDiscountCode(id, body, preview);
        }
        boolean isRedeemable = !repository.hasRedemption(id, code);
        if (isRedeemable && !preview) {
            repository.addRedemption(id, code, body.discount(), clock.instant());
        }
        return isRedeemable;
    }

    private boolean redeemDiscountCode(UUID id, LostRedemption body, boolean preview) {
        var mailboxHash = body.mailboxHash();
        var usage =
                discountCodes
                        .lock(
                                List.of(body.promoCode()),
                                mailboxHash == null
                                        ? Map.of()
                                        : Map.of(body.customerId(), mailboxHash))
                        .stream()
                        .findFirst()
                        .filter(it ->
                                it.hasUseLeftFor(mailboxHash)
                                        && !repository.hasRedemption(id, null));
        if (usage.isPresent() && !preview) {
            repository.addDiscountCodeUse(id, usage.get().code(), body, clock.instant());
        }
        return usage.isPresent();
    }
}
