package com.winemall.firstcome.pool;

/// A person's current status in a pool.
public sealed interface AdmissionStatus
        permits AdmissionResult.Admitted,
                AdmissionResult.Waitlisted,
                AdmissionResult.Queued,
                AdmissionResult.InLottery,
                AdmissionResult.NotReady,
                AdmissionStatus.NotEntered {

    record NotEntered() implements AdmissionStatus {}
}
