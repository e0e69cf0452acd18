package com.winemall.order.sales.web;

import com.winemall.order.sales.core.BallotStage;
import com.winemall.order.sales.core.Beacon;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The terms and the progress of a ballot.
///
/// @param exclusionsUntil until then, staff can exclude entries
/// @param beacon absent if only the shop's secret decides
/// @param entries that were not withdrawn
/// @param listHash of the last line of the list of lots; absent until that is published
/// @param listReceipt a compact JWS of `listHash`; it may be absent if version 1.0.0 ran the ballot
record BallotView(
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
