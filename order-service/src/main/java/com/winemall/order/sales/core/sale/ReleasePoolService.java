package com.winemall.order.sales.core.sale;

import com.winemall.contracts.SaleId;
import java.time.Instant;

/// The pools that admit the customers of releases (ADR 21). Changes take effect with the commit of
/// the transaction that has locked the sale. The sale is always locked before its pool. An offer
/// has one pool, and each method acts on the item that it is given.
public interface ReleasePoolService {

    /// Draws the secret of the release's lottery.
    void prepare(SaleId release);

    /// Lets customers enter from the release's opening until its end, when the pool closes by
    /// itself.
    void open(Sale release);

    void grow(SaleId release, int moreUnits);

    /// @return false if the pool has closed, or if admissions have these units; nothing has changed
    ///   then
    boolean shrink(SaleId release, int fewerUnits);

    /// Like [#shrink], but also takes units that admissions have, because their orders are about to
    /// end.
    ///
    /// @return false if the pool has closed; nothing has changed then
    boolean cut(SaleId release, int fewerUnits);

    /// Returns the units of the admissions that are held or sold.
    int takenUnits(SaleId release);

    /// @return false if the pool has closed already
    boolean closeAt(SaleId release, Instant end);

    void close(SaleId release);

    boolean isPaused(SaleId release);
}
