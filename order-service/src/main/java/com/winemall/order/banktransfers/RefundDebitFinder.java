package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.NotCountedReason;
import com.winemall.order.banktransfers.files.StatementLine;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.refunds.RefundRepository;
import com.winemall.settings.CurrentSettings;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Finds the debits that are the shop's own refunds. Each refund that staff have recorded as paid
/// explains one debit, so a second debit of the same amount is reviewed.
@Component
class RefundDebitFinder {

    /// The maximum number of days between a debit's booking date and the day on which staff
    /// recorded its refund.
    private static final int DAYS_APART_MAX = 14;

    private final BankTransferRepository transfers;
    private final OrderMatcher matcher;
    private final RefundRepository refunds;
    private final CurrentSettings settings;
    private final Clock clock;

    RefundDebitFinder(
            BankTransferRepository transfers,
            OrderMatcher matcher,
            RefundRepository refunds,
            CurrentSettings settings,
            Clock clock) {
        this.transfers = transfers;
        this.matcher = matcher;
        this.refunds = refunds;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns the IDs of the new transfers that a refund explains. Call it under the lock of the
    /// transfers, before they are stored.
    Set<UUID> among(List<BankTransfer> added) {
        var debits =
                added.stream()
                        .filter(it -> it.notCountedReason() == NotCountedReason.DEBIT)
                        .toList();
        if (debits.isEmpty()) {
            return Set.of();
        }
        // Stored debits go first, also those that were uploaded before staff recorded the refund.
        var all =
                Stream.concat(transfers.debitsWithAmountsOf(debits).stream(), debits.stream())
                        .toList();
        var named = matcher.namedBy(all);
        var paidRefunds = paidRefundsOf(named.values().stream().flatMap(List::stream).toList());
        Set<UUID> used = new HashSet<>();
        Set<UUID> explained = new HashSet<>();
        for (var debit : all) {
            named.getOrDefault(debit.id(), List.of()).stream()
                    .flatMap(it -> paidRefunds.getOrDefault(it.id(), List.of()).stream())
                    .filter(it -> !used.contains(it.id()) && explains(it, debit.line()))
                    .min(Comparator.comparing(PaidRefund::at))
                    .ifPresent(it -> {
                        used.add(it.id());
                        explained.add(debit.id());
                    });
        }
        return debits.stream()
                .map(BankTransfer::id)
                .filter(explained::contains)
                .collect(Collectors.toSet());
    }

    /// A refund that is only due explains nothing: staff would pay it although the bank has already
    /// taken the money back.
    private Map<OrderId, List<PaidRefund>> paidRefundsOf(List<Order> orders) {
        var settled =
                refunds.of(orders.stream().map(Order::id).collect(Collectors.toSet())).stream()
                        .filter(it -> it.state() == RefundState.SETTLED)
                        .map(it -> new PaidRefund(it.id(), it.orderId(), it.amount(), it.since()));
        return Stream.concat(settled, orders.stream().flatMap(RefundDebitFinder::repaymentsOf))
                .collect(Collectors.groupingBy(PaidRefund::orderId));
    }

    private static Stream<PaidRefund> repaymentsOf(Order order) {
        return Objects.requireNonNull(order.offlinePayment()).entries().stream()
                .filter(it -> it.kind() == MoneyEntry.Kind.REPAID && it.withdrawnAt() == null)
                .filter(it -> it.means() == MoneyEntry.Means.TRANSFER)
                .map(it -> new PaidRefund(it.id(), order.id(), it.amount(), it.at()));
    }

    /// An old refund explains nothing, because its own debit may have been deleted since.
    private boolean explains(PaidRefund refund, StatementLine debit) {
        var zone = settings.get().zone();
        var day = LocalDate.ofInstant(refund.at(), zone);
        long age = ChronoUnit.DAYS.between(day, LocalDate.ofInstant(clock.instant(), zone));
        return debit.amount() == -refund.amount()
                && debit.currency().equals(settings.get().region().currency())
                && Math.abs(ChronoUnit.DAYS.between(day, debit.bookedOn())) <= DAYS_APART_MAX
                && age + DAYS_APART_MAX <= BankTransferRepository.DEDUPLICATION_DAYS;
    }

    private record PaidRefund(UUID id, OrderId orderId, long amount, Instant at) {}
}
