package com.winemall.firstcome.rows;

public enum AdmissionState {
    WAITLISTED,
    ADMITTED,
    SOLD,
    /// Left the waitlist without units.
    LEFT,
    /// The units were released.
    RELEASED,
    /// Admitted by Redis, rejected by PostgreSQL or the pool's owner.
    REJECTED
}
