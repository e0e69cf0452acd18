package com.winemall.audit.order;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.SaleId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/// Reconciles the stock with a paid order, after one of the two has lost a transaction.
///
/// @param sales the sales from whose allotments the order draws, by the ID of the wine; empty for
///   the catalogue
/// @param lines the order lines
/// @param displaced the orders that release their units of the wines that this order lacks. The
///   caller cancels them afterwards
public record RestoreStock(
        OrderId orderId,
        CustomerId customerId,
        Map<UUID, SaleId> sales,
        List<AdjustedLine> lines,
        Set<OrderId> displaced) {

    /// Nothing may be stored unless [#isComplete].
    ///
    /// @param sold the units that have left the stock for the order now
    /// @param reclaimed the units that the stock still counted as the order's
    /// @param missing the units that are not free
    /// @param alreadyReturned the units that were already returned to the stock, although the order
    ///   has them
    /// @param restocked whether those are for sale again
    public record Outcome(
            List<OrderLine> sold,
            List<OrderLine> reclaimed,
            List<OrderLine> missing,
            List<OrderLine> alreadyReturned,
            boolean restocked) {

        public boolean isComplete() {
            return missing.isEmpty();
        }
    }
}
