package com.winemall.order.sales.web;

import com.winemall.order.sales.core.ballot.BallotStage;
import com.winemall.order.sales.core.sale.Beacon;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A ballot's rules and progress.
///
/// @param entriesUntil the entry deadline
/// @param exclusionsUntil the deadline for staff to exclude entries
/// @param listClosesAt when the entry list is scheduled to close
/// @param drawAt the scheduled time of the draw
/// @param winsMax the maximum number of wines that one customer can win; absent for no limit
/// @param beacon the randomness beacon round for the draw; absent if the draw uses only the shop's
///   secret
/// @param stage the current stage. `REVIEW`: entries have closed. `LISTED`: the entry list is
///   published. `DRAWN`: the result is published and the winners have orders
/// @param entries the number of entries, excluding withdrawn ones
/// @param listHash the hash of the entry list's last line; absent until the list is published
/// @param listReceipt a compact JWS of `listHash`; present once the list is published
/// @param listClosedAt when the entry list was closed
public record BallotView(
        Instant entriesUntil,
        Instant exclusionsUntil,
        Instant listClosesAt,
        Instant drawAt,
        @Nullable Integer winsMax,
        Beacon.@Nullable Round beacon,
        BallotStage stage,
        int entries,
        @Nullable String listHash,
        @Nullable String listReceipt,
        @Nullable Instant listClosedAt) {}
