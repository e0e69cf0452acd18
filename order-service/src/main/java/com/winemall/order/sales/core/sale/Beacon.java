package com.winemall.order.sales.core.sale;

import java.time.Instant;
import java.util.Optional;

/// A public source of randomness that the shop cannot foresee (ADR 92).
public interface Beacon {

    /// Names the first round at or after this time, without a call. Returns empty in a shop that
    /// has no beacon.
    Optional<Round> roundAt(Instant time);

    /// Verifies a round whose signature is known, without a call. Returns false if that fails,
    /// because this instance could then verify no round for a draw.
    boolean canVerify();

    /// Fetches a round and verifies its signature. Call it outside any transaction.
    ///
    /// @return empty while the round cannot be had
    Optional<Value> find(Round round);

    /// A round of the drand randomness beacon.
    ///
    /// @param chainHash the chain hash, in hexadecimal
    /// @param publicKey the chain's public key, in hexadecimal
    /// @param scheme the chain's signature scheme
    /// @param genesisTime the time of round 1, in seconds since the Unix epoch
    /// @param period the interval between rounds, in seconds
    /// @param round the round number
    record Round(
            String chainHash,
            String publicKey,
            String scheme,
            long genesisTime,
            int period,
            long round) {}

    /// What the chain has published for a round, in hexadecimal.
    record Value(long round, String randomness, String signature) {}
}
