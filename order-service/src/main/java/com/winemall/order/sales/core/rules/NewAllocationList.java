package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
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
        boolean isOver = items.stream().allMatch(LockedSale::isOver);
        var columns =
                IntStream.range(0, items.size())
                        .filter(i -> isOver || !items.get(i).isOver())
                        .toArray();
        for (int i : columns) {
            var rejection = items.get(i).list().checkReplacement(column(i));
            if (rejection.isPresent()) {
                return Optional.of(new RejectedColumn(i, rejection.get()));
            }
        }
        for (int i : columns) {
            items.get(i).list().replace(column(i), staff);
        }
        return Optional.empty();
    }

    private SequencedMap<CustomerId, Integer> column(int index) {
        SequencedMap<CustomerId, Integer> column = new LinkedHashMap<>();
        rows.forEach((customer, units) -> column.put(customer, units.get(index)));
        return column;
    }

    /// @param index the 0-based item index
    public record RejectedColumn(int index, SaleRejection rejection) {}
}
