package com.winemall.coupon.claim;

import com.winemall.contracts.CouponCode;
import com.winemall.coupon.code.NormalizedCode;
import org.jspecify.annotations.Nullable;

/// @param position on the waitlist, from 1
public record ClaimResponse(
        Outcome outcome, @Nullable CouponCode couponCode, @Nullable Long position) {

    static ClaimResponse assigned(NormalizedCode code) {
        return new ClaimResponse(Outcome.ASSIGNED, code.readable(), null);
    }

    static ClaimResponse waiting(long position) {
        return new ClaimResponse(Outcome.WAITING, null, position);
    }

    public enum Outcome {
        ASSIGNED,
        WAITING
    }
}
