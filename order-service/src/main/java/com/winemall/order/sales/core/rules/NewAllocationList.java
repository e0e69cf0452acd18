package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.sale.SaleRejection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/// The merchant's list for an allocation, with a column for each wine.
///
/// @param rows the units of each item, by customer, in the order in which allocation requests are
///   granted
public record NewAllocationList(SequencedMap<CustomerId, List<Integer>> rows) {

    /// Replaces the lists of all items, or of none. The column of a wine that was cancelled is
    /// ignored, so that staff can go on using their file.
    public Optional<RejectedColumn> applyTo(LockedOffer offer, String staff) {
        var items = offer.items();
        var listed = new LinkedHashMap<>(rows);
        listed.entrySet().removeIf(row -> staysRemoved(items, row.getKey(), row.getValue()));
        boolean isOver = items.stream().allMatch(LockedSale::isOver);
        var columns =
                IntStream.range(0, items.size())
                        .filter(i -> isOver || !items.get(i).isOver())
                        .toArray();
        for (int i : columns) {
            var rejection = items.get(i).list().checkReplacement(column(listed, i));
            if (rejection.isPresent()) {
                return Optional.of(new RejectedColumn(i, rejection.get()));
            }
        }
        for (int i : columns) {
            items.get(i).list().replace(column(listed, i), staff);
        }
        return Optional.empty();
    }

    /// The list shows a removed customer with the units that were ordered. A row that gives no more
    /// than these only repeats that, for example in a downloaded file.
    private static boolean staysRemoved(
            List<LockedSale> items, CustomerId customer, List<Integer> units) {
        var lists = items.stream().map(it -> it.list().balances()).toList();
        var running = IntStream.range(0, items.size()).filter(i -> !items.get(i).isOver());
        return lists.stream().anyMatch(it -> it.shareOf(customer) != null)
                && running.allMatch(i ->
                        !lists.get(i).isListed(customer)
                                && units.get(i) <= lists.get(i).drawn(customer, Action.TAKEN));
    }

    private static SequencedMap<CustomerId, Integer> column(
            SequencedMap<CustomerId, List<Integer>> rows, int index) {
        SequencedMap<CustomerId, Integer> column = new LinkedHashMap<>();
        rows.forEach((customer, units) -> column.put(customer, units.get(index)));
        return column;
    }

    /// @param index the 0-based item index
    public record RejectedColumn(int index, SaleRejection rejection) {}
}
