package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.TransferReference;
import com.winemall.order.banktransfers.files.StatementLine;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Finds the recorded payments that debits may have taken back. Where several fit, it returns them
/// all, because staff can release a hold but cannot recall a parcel.
@Component
class ReversedEntryFinder {

    private final BankTransferRepository transfers;
    private final OrderMatcher matcher;

    ReversedEntryFinder(BankTransferRepository transfers, OrderMatcher matcher) {
        this.transfers = transfers;
        this.matcher = matcher;
    }

    List<ReversedEntry> of(List<BankTransfer> debits) {
        var credits = transfers.recordedWithAmountsOf(debits);
        var orders = matcher.current(DecideTransfersHandler.matchedOrders(credits));
        var named = matcher.namedBy(debits);
        List<ReversedEntry> found = new ArrayList<>();
        for (var debit : debits) {
            var day = debit.line().bookedOn();
            for (var credit : credits) {
                if (debit.wholeAmount() == -credit.wholeAmount() && debit.mayReverse(credit)) {
                    var entryId =
                            Objects.requireNonNull(
                                    Objects.requireNonNull(credit.decision()).entryId());
                    found.add(new ReversedEntry(orderOf(credit, orders).id(), entryId, day));
                }
            }
            for (var order : named.getOrDefault(debit.id(), List.of())) {
                entriesOf(order, debit.line())
                        .forEach(it -> found.add(new ReversedEntry(order.id(), it.id(), day)));
            }
        }
        return found;
    }

    /// Returns the transfers with the debit's amount. If there is none, a valid reference puts all
    /// the money of an unshipped order in doubt. A bare order number may be a coincidence.
    private static List<MoneyEntry> entriesOf(Order order, StatementLine debit) {
        var received =
                Objects.requireNonNull(order.offlinePayment()).entries().stream()
                        .filter(it ->
                                it.kind() == MoneyEntry.Kind.RECEIVED && it.withdrawnAt() == null)
                        .toList();
        var offset =
                received.stream()
                        .filter(it -> it.means() == MoneyEntry.Means.TRANSFER)
                        .filter(it -> debit.offsets(it.amount(), it.bookedOn()))
                        .toList();
        boolean hasReference = !TransferReference.in(debit.allText()).isEmpty();
        return offset.isEmpty() && hasReference && !order.status().isDispatched()
                ? received
                : offset;
    }

    private static Order orderOf(BankTransfer transfer, Map<OrderId, Order> orders) {
        return Objects.requireNonNull(
                orders.get(Objects.requireNonNull(transfer.match()).orderId()));
    }

    /// @param day the debit's booking date
    record ReversedEntry(OrderId orderId, UUID entryId, LocalDate day) {}
}
