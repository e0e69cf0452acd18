package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.Decision;
import com.winemall.order.banktransfers.BankTransfer.Match;
import com.winemall.order.banktransfers.BankTransfer.MatchedBy;
import com.winemall.order.banktransfers.BankTransfer.State;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.NewEntry;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.web.Caller;
import java.time.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Records transfers as money, or dismisses them. A transfer and its order's entry are stored in
/// one transaction, so it is counted once despite retries and crashes.
@Component
class DecideTransfersHandler {

    private static final Logger log = LoggerFactory.getLogger(DecideTransfersHandler.class);

    private final BankTransferRepository transfers;
    private final OrderMatcher matcher;
    private final OrderChangeService orderChanges;
    private final TransferConflictGuard conflicts;
    private final TransactionTemplate transaction;
    private final IdGenerator ids;
    private final Clock clock;

    DecideTransfersHandler(
            BankTransferRepository transfers,
            OrderMatcher matcher,
            OrderChangeService orderChanges,
            TransferConflictGuard conflicts,
            TransactionTemplate transaction,
            IdGenerator ids,
            Clock clock) {
        this.transfers = transfers;
        this.matcher = matcher;
        this.orderChanges = orderChanges;
        this.conflicts = conflicts;
        this.transaction = transaction;
        this.ids = ids;
        this.clock = clock;
    }

    /// Records transfers for the orders to which they are matched. One that is rejected does not
    /// stop the others.
    ///
    /// @return the result for the id of each transfer that exists
    Map<UUID, TransferResult> confirm(Map<UUID, Choice> choices, Caller caller) {
        var orders = choices.values().stream().map(Choice::orderId).collect(Collectors.toSet());
        return orderChanges.changeAndGet(
                orders,
                batch -> {
                    transfers.lock();
                    var chosen = transfers.withIds(choices.keySet());
                    var current = matcher.current(matchedOrders(chosen));
                    var reversals = transfers.reversalsOf(chosen);
                    Map<UUID, TransferResult> results = new HashMap<>();
                    for (var transfer : chosen) {
                        var choice = Objects.requireNonNull(choices.get(transfer.id()));
                        results.put(
                                transfer.id(),
                                isMatched(transfer, choice.orderId(), current)
                                        ? record(
                                                transfer,
                                                batch.get(choice.orderId()),
                                                Objects.requireNonNull(transfer.match()).by(),
                                                choice.accepted(),
                                                reversals,
                                                caller)
                                        : TransferResult.of(transfer, Result.CHANGED));
                    }
                    return results;
                });
    }

    /// Records a transfer for an order that staff have chosen.
    ///
    /// @param order the order returned by [OrderMatcher#current]
    TransferResult assign(
            BankTransfer snapshot, Order order, @Nullable Effect accepted, Caller caller) {
        if (isMatched(snapshot, order.id(), matcher.current(matchedOrders(List.of(snapshot))))) {
            return confirm(Map.of(snapshot.id(), new Choice(order.id(), accepted)), caller)
                    .getOrDefault(snapshot.id(), TransferResult.of(snapshot, Result.CHANGED));
        }
        if (snapshot.decision() != null) {
            return TransferResult.of(snapshot, Result.CHANGED);
        }
        var reversals = transfers.reversalsOf(List.of(snapshot));
        Function<LockedOrder, TransferResult> step =
                locked ->
                        whileUnchanged(
                                snapshot,
                                it ->
                                        record(
                                                it,
                                                locked,
                                                MatchedBy.STAFF,
                                                accepted,
                                                reversals,
                                                caller));
        return conflicts.guard(
                snapshot,
                caller,
                () ->
                        orderChanges.changeAndGet(
                                Set.of(order.id()), it -> step.apply(it.get(order.id()))));
    }

    TransferResult dismiss(BankTransfer snapshot, Caller caller) {
        if (snapshot.decision() != null) {
            return TransferResult.of(
                    snapshot,
                    snapshot.state() == State.DISMISSED ? Result.UNCHANGED : Result.CHANGED);
        }
        var decision = new Decision(caller.name(), clock.instant(), null);
        return conflicts.guard(snapshot, caller, () -> change(snapshot, decision, caller));
    }

    TransferResult reopen(BankTransfer snapshot, Caller caller) {
        return switch (snapshot.state()) {
            case DISMISSED -> change(snapshot, null, caller);
            case RECORDED -> TransferResult.of(snapshot, Result.CHANGED);
            case MATCHED, UNMATCHED, NOT_COUNTED -> TransferResult.of(snapshot, Result.UNCHANGED);
        };
    }

    /// @param dismissal the dismissal, or null to reopen the transfer
    private TransferResult change(
            BankTransfer snapshot, @Nullable Decision dismissal, Caller caller) {
        return Objects.requireNonNull(
                transaction.execute(_ ->
                        whileUnchanged(
                                snapshot, it -> store(it.dismissed(dismissal), null, caller))));
    }

    /// Takes the step under the lock, unless a colleague has decided since the checks were made.
    private TransferResult whileUnchanged(
            BankTransfer snapshot, Function<BankTransfer, TransferResult> step) {
        transfers.lock();
        return transfers.withIds(List.of(snapshot.id())).stream()
                .filter(it ->
                        it.state() == snapshot.state()
                                && Objects.equals(it.match(), snapshot.match()))
                .findAny()
                .map(step)
                .orElseGet(() -> TransferResult.of(snapshot, Result.CHANGED));
    }

    private TransferResult record(
            BankTransfer transfer,
            LockedOrder locked,
            MatchedBy by,
            @Nullable Effect accepted,
            List<BankTransfer> reversals,
            Caller caller) {
        var order = locked.order();
        var rejection = checkRecordable(transfer, order);
        if (rejection != null) {
            return TransferResult.of(transfer, rejection);
        }
        var effect = Effect.of(transfer, order, List.of(), reversals, clock.instant());
        if (effect == Effect.OWN_UPLOAD) {
            return new TransferResult(transfer.id(), Result.OWN_UPLOAD, effect);
        }
        if (effect != Effect.PAYS && effect != accepted) {
            return new TransferResult(transfer.id(), Result.NOT_ACCEPTED, effect);
        }
        var entry =
                new NewEntry(
                        ids.next(),
                        MoneyEntry.Kind.RECEIVED,
                        MoneyEntry.Means.TRANSFER,
                        transfer.line().amount(),
                        caller.name(),
                        transfer.line().bookedOn());
        if (!(locked.offlinePayment().record(entry, true) instanceof Outcome.Done)) {
            return TransferResult.of(transfer, Result.TOO_MANY_ENTRIES);
        }
        var decision = new Decision(caller.name(), clock.instant(), entry.id());
        return store(transfer.recorded(order, by, decision), effect, caller);
    }

    private @Nullable Result checkRecordable(BankTransfer transfer, Order order) {
        if (transfer.state() == State.RECORDED) {
            return Result.UNCHANGED;
        }
        if (transfer.notCountedReason() != null) {
            return Result.NOT_COUNTED;
        }
        if (transfer.decision() != null || order.corrections().reinstatedAs() != null) {
            return Result.CHANGED;
        }
        if (conflicts.isOwn(order)) {
            return Result.OWN_ORDER;
        }
        return order.offlinePayment() == null ? Result.NO_OFFLINE_PAYMENT : null;
    }

    private TransferResult store(BankTransfer transfer, @Nullable Effect effect, Caller caller) {
        transfers.store(List.of(transfer));
        var match = transfer.match();
        AfterCommit.run(() ->
                log.atInfo()
                        .addKeyValue("transferId", transfer.id())
                        .addKeyValue("state", transfer.state())
                        .addKeyValue("orderId", match == null ? null : match.orderId())
                        .addKeyValue("callerId", caller.id())
                        .log("bank transfer decided"));
        return new TransferResult(transfer.id(), Result.DONE, effect);
    }

    private static boolean isMatched(
            BankTransfer transfer, OrderId order, Map<OrderId, Order> current) {
        var match = transfer.match();
        var matched = match == null ? null : current.get(match.orderId());
        return matched != null && matched.id().equals(order);
    }

    static List<OrderId> matchedOrders(Collection<BankTransfer> transfers) {
        return transfers.stream()
                .flatMap(it -> Stream.ofNullable(it.match()))
                .map(Match::orderId)
                .toList();
    }

    /// @param accepted the effect that staff have seen and accepted
    record Choice(OrderId orderId, @Nullable Effect accepted) {}

    /// The result of an action on one bank transfer.
    ///
    /// @param id the transfer ID
    /// @param result the outcome: `DONE`, `UNCHANGED` if already applied, or the reason the
    ///   transfer was skipped
    /// @param effect the effect that recording the transfer had or would have
    record TransferResult(UUID id, Result result, @Nullable Effect effect) {

        static TransferResult of(BankTransfer transfer, Result result) {
            return new TransferResult(transfer.id(), result, null);
        }
    }

    enum Result {
        DONE,
        /// It was done before.
        UNCHANGED,
        /// The transfer is gone, was decided otherwise, or is not matched to this order.
        CHANGED,
        /// The effect is not the accepted one.
        NOT_ACCEPTED,
        NOT_COUNTED,
        NO_OFFLINE_PAYMENT,
        TOO_MANY_ENTRIES,
        OWN_ORDER,
        OWN_UPLOAD,
        CONFLICT_OF_INTEREST
    }
}
