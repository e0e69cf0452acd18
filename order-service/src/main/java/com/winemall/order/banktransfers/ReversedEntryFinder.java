package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Finds the recorded payments that reversals may apply to. Where several fit, it returns them all,
/// because staff can release a hold but cannot recall a parcel.
@Component
class ReversedEntryFinder {

    private final BankTransferRepository transfers;
    private final OrderMatcher matcher;

    ReversedEntryFinder(BankTransferRepository transfers, OrderMatcher matcher) {
        this.transfers = transfers;
        this.matcher = matcher;
    }

    List<ReversedEntry> of(List<BankTransfer> reversals) {
        var credits = transfers.recordedWithAmountsOf(reversals);
        var all = Stream.concat(credits.stream(), reversals.stream()).toList();
        var orders = matcher.current(DecideTransfersHandler.matchedOrders(all));
        List<ReversedEntry> found = new ArrayList<>();
        for (var reversal : reversals) {
            var day = reversal.line().bookedOn();
            for (var credit : credits.stream().filter(reversal::mayReverse).toList()) {
                var entryId =
                        Objects.requireNonNull(Objects.requireNonNull(credit.decision()).entryId());
                found.add(new ReversedEntry(orderOf(credit, orders).id(), entryId, day));
            }
            // Staff may have typed the payment in, so that no stored credit leads to it.
            if (reversal.match() != null) {
                var order = orderOf(reversal, orders);
                Objects.requireNonNull(order.offlinePayment()).entries().stream()
                        .filter(ReversedEntryFinder::isReceivedTransfer)
                        .filter(it -> reversal.line().offsets(it.amount(), it.bookedOn()))
                        .forEach(it -> found.add(new ReversedEntry(order.id(), it.id(), day)));
            }
        }
        return found;
    }

    private static boolean isReceivedTransfer(MoneyEntry entry) {
        return entry.kind() == MoneyEntry.Kind.RECEIVED
                && entry.means() == MoneyEntry.Means.TRANSFER;
    }

    private static Order orderOf(BankTransfer transfer, Map<OrderId, Order> orders) {
        return Objects.requireNonNull(
                orders.get(Objects.requireNonNull(transfer.match()).orderId()));
    }

    /// @param day the reversal's booking date
    record ReversedEntry(OrderId orderId, UUID entryId, LocalDate day) {}
}
