package com.winemall.order.banktransfers;

import com.winemall.order.banktransfers.BankTransfer.NotCountedReason;
import com.winemall.order.banktransfers.files.StatementLine;
import com.winemall.order.orders.refunds.PaidRefundFinder;
import com.winemall.order.orders.refunds.PaidRefundFinder.PaidRefund;
import com.winemall.settings.CurrentSettings;
import java.time.Clock;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Finds the debits that are the shop's own refunds. Each refund that staff have recorded as paid
/// explains one debit, so a second debit of the same amount is reviewed.
@Component
class DebitMatcher {

    /// The maximum number of days between a debit's booking date and the day on which staff
    /// recorded its refund.
    private static final int DAYS_APART_MAX = 14;

    private final BankTransferRepository transfers;
    private final OrderMatcher matcher;
    private final PaidRefundFinder refunds;
    private final CurrentSettings settings;
    private final Clock clock;

    DebitMatcher(
            BankTransferRepository transfers,
            OrderMatcher matcher,
            PaidRefundFinder refunds,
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
    Set<UUID> refundsAmong(List<BankTransfer> added) {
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
        // A refund that is only due explains nothing: staff would pay it although the bank has
        // already taken the money back.
        var paidRefunds = refunds.of(named.values().stream().flatMap(List::stream).toList());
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
}
