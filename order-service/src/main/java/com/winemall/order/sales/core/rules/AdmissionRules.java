package com.winemall.order.sales.core.rules;

import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import java.time.Instant;
import java.util.Optional;

/// The part of a sale that depends on how it admits its customers: through a pool, by a list or by
/// a draw. [LockedSale] calls these methods at the steps of the sale's life.
sealed interface AdmissionRules permits ReleaseRules, AllocationRules, BallotRules {

    default void planned() {}

    /// Returns when the earmarked units are to become the allotment.
    Instant allotsAt();

    /// The sale has got its units.
    void allotted();

    /// The sale has got more units, and its plan has the new quantity.
    void grown(int moreUnits);

    /// Stops promising these units, unless customers have them or were offered them. The plan still
    /// has the old quantity.
    Optional<SaleRejection> shrink(int fewerUnits);

    /// Stops promising units that were sold at the POS. The plan still has the old quantity.
    ///
    /// @return how many of them can leave the plan now
    int lose(int units);

    /// Moves the end of an open sale if customers could not act while the shop was closed. A
    /// release keeps its times, because none of its units is a customer's yet.
    default void skipClosedDays() {}

    /// Does what is due while the sale is open, and returns when to be called next.
    Instant runDueSteps();

    /// Returns whether customers have entered and rely on the terms, which can then change only in
    /// their favour.
    default boolean hasEntrants() {
        return false;
    }

    /// Checks a new plan against the terms that customers have seen.
    Optional<SaleRejection> checkChangeTo(SalePlan next);

    /// Takes over a checked plan after the units were requested. The quantity stays as it is until
    /// product-service has replied.
    Optional<SaleRejection> adjustTo(SalePlan next);

    /// An operator opens the sale before its start.
    Optional<SaleRejection> openNow();

    /// Returns why an operator cannot close the sale without cancelling it.
    default Optional<SaleRejection> checkClose() {
        return Optional.empty();
    }

    /// An operator closes the sale before its end.
    void closeNow();

    /// Returns whether admissions may still be on their way to the database after the end.
    boolean storesAdmissionsLater();

    /// All admissions are orders.
    default void settled() {}

    /// Returns whether the ended sale has to keep its units because of its orders.
    boolean awaitsOrders();

    /// Returns the units that could be kept for staff or transferred. The leftover units of a
    /// release always go back to the stock.
    default int free() {
        return 0;
    }

    /// product-service has released the leftover units.
    default void returned(int units) {}

    /// Revokes the offers to customers, because the sale is deleted.
    Optional<SaleRejection> delete(String staff);
}
