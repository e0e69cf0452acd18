package com.winemall.order.banktransfers.files;

import com.winemall.order.orders.core.order.MoneyEntry;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Collects what a reader finds in one file. Only the upload knows which debits name an order, so
/// all are kept until then.
public final class BankStatement {

    public static final int ITEMS_MAX = 5_000;

    private final List<Item> items = new ArrayList<>();
    private final List<UnreadableRow> unreadableRows = new ArrayList<>();
    private int creditsAndReversals;
    private int rowsWithoutAmount;
    private int pending;
    private int otherRows;

    public void add(Item item) {
        if (item.kind() != Kind.DEBIT) {
            creditsAndReversals++;
        }
        if (creditsAndReversals > ITEMS_MAX) {
            throw StatementError.TOO_MANY_TRANSFERS.problem();
        }
        items.add(item);
    }

    /// A spreadsheet's debit whose amount is unknown, for example because its column is not mapped.
    void skipDebit() {
        rowsWithoutAmount++;
    }

    /// Notes a skipped row that must reject the file if it names an order.
    void addUnreadable(UnreadableRow row) {
        unreadableRows.add(row);
    }

    /// A pending transfer may still be rejected. It comes again once the bank has booked it.
    void skipPending() {
        pending++;
    }

    /// A row of a spreadsheet that is not a transaction, such as a balance.
    void skipOtherRow() {
        otherRows++;
    }

    public void addAll(BankStatement other) {
        other.items.forEach(this::add);
        pending += other.pending;
    }

    /// Adds a report that may repeat transfers. Each transfer that is already present stands for
    /// one of its items.
    void addOverlapping(BankStatement report) {
        Map<Item, Integer> existingCounts = new HashMap<>();
        items.forEach(it -> existingCounts.merge(it, 1, Integer::sum));
        for (var item : report.items) {
            if (existingCounts.merge(item, -1, Integer::sum) < 0) {
                add(item);
            }
        }
        pending += report.pending;
    }

    public List<Item> allItems() {
        return items;
    }

    /// Returns the items that are stored whether or not they name an order.
    public List<Item> items() {
        return items.stream().filter(it -> it.kind() != Kind.DEBIT).toList();
    }

    public List<UnreadableRow> unreadableRows() {
        return unreadableRows;
    }

    public int debits() {
        return rowsWithoutAmount + items.size() - creditsAndReversals;
    }

    public int pending() {
        return pending;
    }

    public int otherRows() {
        return otherRows;
    }

    /// Returns empty unless the code is that of a currency in ISO 4217.
    public static Optional<Currency> currency(String code) {
        try {
            return Optional.of(Currency.getInstance(code.toUpperCase(Locale.ROOT)))
                    .filter(it -> it.getDefaultFractionDigits() >= 0);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Returns empty for an amount with a fraction of a minor unit, or one that is too large.
    static OptionalLong minorUnits(BigDecimal amount, Currency currency) {
        var units = amount.movePointRight(currency.getDefaultFractionDigits()).stripTrailingZeros();
        return units.scale() > 0
                        || units.abs().compareTo(BigDecimal.valueOf(MoneyEntry.AMOUNT_MAX)) > 0
                ? OptionalLong.empty()
                : OptionalLong.of(units.longValueExact());
    }

    /// @param account the merchant's account; empty if the file has none
    public record Item(StatementLine line, Kind kind, String account) {}

    public record UnreadableRow(int number, String text, StatementError error) {}

    public enum Kind {
        CREDIT,
        /// Money that has left the account, and that the file does not call a reversal.
        DEBIT,
        /// The bank has reversed a credit, or a payment of the merchant has come back.
        REVERSAL,
        /// Several transfers whose single amounts are missing, or do not add up to their entry.
        BATCH
    }
}
