package com.winemall.coupon.claim;

import com.winemall.contracts.pricing.PromoCode;
import com.winemall.coupon.code.NormalizedCode;
import org.jspecify.annotations.Nullable;

/// The result of a coupon claim.
///
/// @param outcome whether the customer received a coupon or joined the waitlist
/// @param couponCode the coupon code; absent while on the waitlist
/// @param position the waitlist position, starting at 1
public record ClaimResponse(
        Outcome outcome, @Nullable PromoCode couponCode, @Nullable Long position) {

    static ClaimResponse assigned(NormalizedCode code) {
        return new ClaimResponse(Outcome.ASSIGNED, code.readable(), null);
    }

    static ClaimResponse waitlisted(long position) {
        return new ClaimResponse(Outcome.WAITLISTED, null, position);
    }

    public enum Outcome {
        ASSIGNED,
        WAITLISTED
    }
}
