package com.winemall.order.sales.core;

import com.winemall.contracts.EventId;
import java.time.Instant;

/// The pools that admit the customers of releases (ADR 21). Changes take effect with the commit of
/// the transaction that has locked the sale. The sale is always locked before its pool.
public interface ReleasePools {

    /// Draws the secret of the release's lottery.
    void prepare(EventId release);

    /// Lets customers enter from the release's opening until its end, when the pool closes by
    /// itself.
    void open(Sale release);

    void grow(EventId release, int moreUnits);

    /// @return false if the pool has closed, or if admissions have these units; nothing has changed
    ///   then
    boolean shrink(EventId release, int fewerUnits);

    /// Returns the units of the admissions that are held or sold.
    int taken(EventId release);

    /// @return false if the pool has closed already
    boolean closeAt(EventId release, Instant end);

    void close(EventId release);

    boolean isPaused(EventId release);
}
