package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.NotCountedReason;
import com.winemall.order.banktransfers.OrderMatcher.Named;
import com.winemall.order.banktransfers.ReversedEntryFinder.ReversedEntry;
import com.winemall.order.banktransfers.files.BankStatement.Item;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.IdGenerator;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Stores the new transfers of a statement, merges its duplicates, and holds the orders whose
/// payments a debit may have taken back.
@Component
class UploadedTransferWriter {

    private final BankTransferRepository transfers;
    private final ReversedEntryFinder reversedEntries;
    private final DebitMatcher debitMatcher;
    private final OrderChangeService orderChanges;
    private final IdGenerator ids;

    UploadedTransferWriter(
            BankTransferRepository transfers,
            ReversedEntryFinder reversedEntries,
            DebitMatcher debitMatcher,
            OrderChangeService orderChanges,
            IdGenerator ids) {
        this.transfers = transfers;
        this.reversedEntries = reversedEntries;
        this.debitMatcher = debitMatcher;
        this.orderChanges = orderChanges;
        this.ids = ids;
    }

    /// Orders are locked before transfers, but only the transfers determine which orders to hold.
    /// So an attempt that lacks an order changes nothing, and is retried with it.
    ///
    /// @param lines the line of each uploaded transfer, in the same order
    Stored store(List<BankTransfer> uploaded, List<Line> lines) {
        Set<OrderId> toLock = new HashSet<>();
        Optional<Stored> stored = Optional.empty();
        while (stored.isEmpty()) {
            stored =
                    orderChanges.changeAndGet(
                            Set.copyOf(toLock), it -> tryStore(uploaded, lines, it, toLock));
        }
        return stored.get();
    }

    /// Returns empty if it had to add orders to `toLock`.
    private Optional<Stored> tryStore(
            List<BankTransfer> uploaded, List<Line> lines, OrderBatch batch, Set<OrderId> toLock) {
        transfers.lock();
        var days = uploaded.stream().map(it -> it.line().bookedOn()).collect(Collectors.toSet());
        var ofDays = transfers.bookedOn(days);
        var duplicates = DuplicateTransferFinder.among(uploaded, ofDays);
        var parts = ofDays.stream().collect(Collectors.groupingBy(BankTransfer::wholeId));
        var refunds =
                debitMatcher.refundsAmong(
                        uploaded.stream().filter(it -> !duplicates.containsKey(it.id())).toList());
        var changes = new TransferChanges();
        for (int i = 0; i < uploaded.size(); i++) {
            var transfer = uploaded.get(i);
            var line = lines.get(i);
            var first = duplicates.get(transfer.id());
            if (first == null) {
                changes.add(
                        refunds.contains(transfer.id())
                                ? List.of(transfer.asRefund())
                                : split(transfer, line));
            } else {
                parts.getOrDefault(first.id(), List.of())
                        .forEach(it ->
                                changes.update(
                                        it, it.mergedWith(transfer, line.namesShopAccount())));
            }
        }

        // A duplicate holds nothing, so a hold that staff have released stays released.
        var reversed =
                reversedEntries.of(
                        changes.added.stream().filter(BankTransfer::isUnexplainedDebit).toList());
        if (toLock.addAll(reversed.stream().map(ReversedEntry::orderId).toList())) {
            return Optional.empty();
        }
        transfers.store(changes.rows);
        Set<OrderId> held = new HashSet<>();
        for (var entry : reversed) {
            if (batch.get(entry.orderId())
                    .offlinePayment()
                    .holdForReversal(entry.entryId(), entry.day())) {
                held.add(entry.orderId());
            }
        }
        return Optional.of(new Stored(changes.added, changes.secondTexts, held.size()));
    }

    /// Returns a part for each order that the transfer pays, or the transfer itself.
    private List<BankTransfer> split(BankTransfer transfer, Line line) {
        List<BankTransfer> parts = new ArrayList<>();
        for (var order : line.paidTogether()) {
            var id = parts.isEmpty() ? transfer.id() : ids.next();
            parts.add(transfer.partFor(order, line.named().by(), id));
        }
        return parts.isEmpty() ? List.of(transfer) : parts;
    }

    /// Collects what one attempt would store.
    private static final class TransferChanges {

        final List<BankTransfer> rows = new ArrayList<>();
        final List<BankTransfer> added = new ArrayList<>();

        int secondTexts;

        void add(List<BankTransfer> parts) {
            rows.addAll(parts);
            added.add(parts.getFirst());
        }

        void update(BankTransfer before, BankTransfer after) {
            if (!after.equals(before)) {
                rows.add(after);
            }
            if (!Objects.equals(after.secondText(), before.secondText())) {
                secondTexts++;
            }
        }
    }

    /// @param added the new transfers; of a split one, only its first part
    record Stored(List<BankTransfer> added, int secondTexts, int heldOrders) {}

    record Line(Item item, Named named, @Nullable NotCountedReason notCountedReason) {

        /// Another account may be a private one, whose payers are none of the shop's business.
        boolean concernsShop() {
            return notCountedReason != NotCountedReason.OTHER_ACCOUNT || !named.numbers().isEmpty();
        }

        boolean namesShopAccount() {
            return notCountedReason != NotCountedReason.OTHER_ACCOUNT && !item.account().isEmpty();
        }

        List<Order> paidTogether() {
            return notCountedReason == null
                    ? named.paidTogetherBy(item.line().amount())
                    : List.of();
        }

        boolean needsProposal() {
            return notCountedReason == null && named.numbers().isEmpty();
        }
    }
}
