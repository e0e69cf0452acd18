package com.winemall.order.banktransfers;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the transfers of a file that are already stored, also from a file of another format (ADR
/// 105). Each stored transfer stands for at most one of the file, so two equal transfers stay two.
/// Pure: no I/O.
final class DuplicateTransferFinder {

    private static final int SIMILARITY_MAX = 7;

    private DuplicateTransferFinder() {}

    /// Returns the stored transfer for the id of each uploaded one that is a duplicate. Of a split
    /// transfer, this is the first part.
    static Map<UUID, BankTransfer> among(List<BankTransfer> uploaded, List<BankTransfer> stored) {
        Map<UUID, BankTransfer> duplicates = new HashMap<>();
        var unclaimed =
                stored.stream()
                        .filter(it -> it.id().equals(it.wholeId()))
                        .map(Compared::of)
                        .collect(
                                Collectors.groupingBy(
                                        Compared::key, Collectors.toCollection(ArrayList::new)));
        var open = new ArrayList<>(uploaded.stream().map(Compared::of).toList());
        // The closest pairs are made first, so that a vague one cannot take their partner.
        for (int similarity = SIMILARITY_MAX; similarity >= 0; similarity--) {
            for (var line : open) {
                var candidates = unclaimed.getOrDefault(line.key(), new ArrayList<>());
                int index = indexOfPartner(line, candidates, similarity);
                if (index >= 0) {
                    duplicates.put(line.transfer().id(), candidates.remove(index).transfer());
                }
            }
            open.removeIf(it -> duplicates.containsKey(it.transfer().id()));
        }
        var continuedDays = daysContinuedBy(uploaded, stored, duplicates);
        for (var transfer : uploaded) {
            if (continuedDays.contains(transfer.line().bookedOn())) {
                duplicates.computeIfPresent(
                        transfer.id(),
                        (_, twin) -> mayBeSecondPayment(twin, transfer) ? null : twin);
            }
        }
        return duplicates;
    }

    /// Returns the days of which the file has another part than the earlier files, as a download of
    /// the new transactions has: it adds credits, and lacks at least half of the stored ones. A
    /// second upload adds nothing, so it continues no day.
    private static Set<LocalDate> daysContinuedBy(
            List<BankTransfer> uploaded,
            List<BankTransfer> stored,
            Map<UUID, BankTransfer> duplicates) {
        var repeated =
                duplicates.values().stream().map(BankTransfer::id).collect(Collectors.toSet());
        Map<LocalDate, Integer> lackingLessRepeated = new HashMap<>();
        for (var transfer : stored) {
            if (isCredit(transfer) && transfer.id().equals(transfer.wholeId())) {
                int weight = repeated.contains(transfer.id()) ? -1 : 1;
                lackingLessRepeated.merge(transfer.line().bookedOn(), weight, Integer::sum);
            }
        }
        return uploaded.stream()
                .filter(it -> isCredit(it) && !duplicates.containsKey(it.id()))
                .map(it -> it.line().bookedOn())
                .filter(day -> lackingLessRepeated.getOrDefault(day, 0) >= 0)
                .collect(Collectors.toSet());
    }

    /// Returns whether the two are identical credits, of which nothing shows that they are one.
    private static boolean mayBeSecondPayment(BankTransfer stored, BankTransfer uploaded) {
        return isCredit(stored)
                && isCredit(uploaded)
                && stored.textHash().equals(uploaded.textHash())
                && uploaded.line().bankReference() == null
                && uploaded.line().bookedAt() == null;
    }

    private static boolean isCredit(BankTransfer transfer) {
        return transfer.notCountedReason() == null;
    }

    private static int indexOfPartner(Compared line, List<Compared> candidates, int similarity) {
        for (int i = 0; i < candidates.size(); i++) {
            var candidate = candidates.get(i);
            if (line.similarityTo(candidate) == similarity && line.canBe(candidate)) {
                return i;
            }
        }
        return -1;
    }

    private record Key(LocalDate bookedOn, long amount, Currency currency) {}

    private record Compared(BankTransfer transfer, Name payer, Name text) {

        static Compared of(BankTransfer transfer) {
            var line = transfer.line();
            return new Compared(transfer, Name.of(line.payer()), Name.of(line.allText()));
        }

        Key key() {
            var line = transfer.line();
            return new Key(line.bookedOn(), transfer.wholeAmount(), line.currency());
        }

        int similarityTo(Compared other) {
            var line = transfer.line();
            var otherLine = other.transfer.line();
            boolean hasSameMark =
                    agree(line.bankReference(), otherLine.bankReference())
                            || agree(line.bookedAt(), otherLine.bookedAt());
            return (hasSameMark ? 4 : 0)
                    + (hasSameText(other) ? 2 : 0)
                    + (transfer.orderNumbers().equals(other.transfer.orderNumbers()) ? 1 : 0);
        }

        /// Formats differ in their texts, and a spreadsheet may lack the reference or have the
        /// payer inside its text.
        boolean canBe(Compared other) {
            var line = transfer.line();
            var otherLine = other.transfer.line();
            if (differ(line.bankReference(), otherLine.bankReference())
                    || differ(line.bookedAt(), otherLine.bookedAt())) {
                return false;
            }
            // A transfer to another account keeps its match when a later file frees it. A forged
            // one must not borrow a colleague's upload from a real transfer of the same payer.
            if (isOnOtherAccount() || other.isOnOtherAccount()) {
                return transfer.orderNumbers().equals(other.transfer.orderNumbers());
            }
            if (hasSameText(other)) {
                return true;
            }
            if (transfer.orderNumbers().isEmpty() || other.transfer.orderNumbers().isEmpty()) {
                return payer.occursIn(other.text) || other.payer.occursIn(text);
            }
            return transfer.orderNumbers().equals(other.transfer.orderNumbers());
        }

        private boolean isOnOtherAccount() {
            return transfer.notCountedReason() == BankTransfer.NotCountedReason.OTHER_ACCOUNT;
        }

        private boolean hasSameText(Compared other) {
            return transfer.textHash().equals(other.transfer.textHash());
        }

        private static boolean agree(@Nullable Object one, @Nullable Object other) {
            return one != null && one.equals(other);
        }

        private static boolean differ(@Nullable Object one, @Nullable Object other) {
            return one != null && other != null && !one.equals(other);
        }
    }
}
