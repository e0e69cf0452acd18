package com.winemall.coupon.claim;

import com.winemall.firstcome.pool.AdmissionAttempt;
import java.time.Duration;

/// The result of a claim.
public sealed interface ClaimOutcome {

    /// The customer has a coupon or a position on the waitlist.
    ///
    /// @param replayed whether the customer had it before
    record Claimed(ClaimResponse claim, boolean replayed) implements ClaimOutcome {}

    /// The campaign has not begun, is paused or is over.
    record NotOpen() implements ClaimOutcome {}

    /// The claim is not decided yet, and has to be retried after this time.
    record Retry(Duration after, AdmissionAttempt.Wait waitsFor) implements ClaimOutcome {}

    /// The pool is not ready; the customer should try again in a moment.
    record Unavailable() implements ClaimOutcome {}

    record UnknownCampaign() implements ClaimOutcome {}
}
