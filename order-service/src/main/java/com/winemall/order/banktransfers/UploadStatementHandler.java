package com.winemall.order.banktransfers;

import com.winemall.contracts.Alphanumerics;
import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.Match;
import com.winemall.order.banktransfers.BankTransfer.MatchedBy;
import com.winemall.order.banktransfers.BankTransfer.NotCountedReason;
import com.winemall.order.banktransfers.BankTransfer.State;
import com.winemall.order.banktransfers.BankTransfer.Upload;
import com.winemall.order.banktransfers.OrderMatcher.Named;
import com.winemall.order.banktransfers.UploadedTransferWriter.Line;
import com.winemall.order.banktransfers.files.BankStatement;
import com.winemall.order.banktransfers.files.BankStatement.Item;
import com.winemall.order.banktransfers.files.StatementError;
import com.winemall.order.orders.core.order.Order;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.payment.BankAccount;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.tokens.Role;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Stores the new transfers of a statement with their matches. It records no money, but puts the
/// orders on hold whose payments a debit may have taken back.
@Component
class UploadStatementHandler {

    /// A bank books the transfers of a weekend or a holiday on its next working day. A later date
    /// was read wrongly.
    private static final int DAYS_AHEAD_MAX = 10;

    private static final int DOMESTIC_NUMBER_LENGTH_MIN = 6;

    private final OrderMatcher matcher;
    private final UploadedTransferWriter writer;
    private final CurrentSettings settings;
    private final IdGenerator ids;
    private final Clock clock;

    UploadStatementHandler(
            OrderMatcher matcher,
            UploadedTransferWriter writer,
            CurrentSettings settings,
            IdGenerator ids,
            Clock clock) {
        this.matcher = matcher;
        this.writer = writer;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    UploadedStatement handle(BankStatement statement, BankAccount account, Caller caller) {
        var today = LocalDate.ofInstant(clock.instant(), settings.get().zone());
        rejectUnreadableRowsOfOrders(statement);
        var debits = debitsOfOrders(statement);
        var all =
                Stream.concat(statement.items().stream(), debits.stream())
                        .filter(it -> it.line().amount() != 0)
                        .toList();
        if (all.size() > BankStatement.ITEMS_MAX) {
            throw StatementError.TOO_MANY_TRANSFERS.problem();
        }
        if (all.stream()
                .anyMatch(it -> it.line().bookedOn().isAfter(today.plusDays(DAYS_AHEAD_MAX)))) {
            throw StatementError.UNREADABLE_DATE.problem();
        }
        var oldest = today.minusDays(BankTransferRepository.DEDUPLICATION_DAYS);
        var recent = all.stream().filter(it -> !it.line().bookedOn().isBefore(oldest)).toList();
        var named = namedBy(recent);
        var lines =
                IntStream.range(0, recent.size())
                        .mapToObj(i ->
                                new Line(
                                        recent.get(i),
                                        named.get(i),
                                        notCountedReasonOf(recent.get(i), named.get(i), account)))
                        .toList();

        var upload =
                new Upload(
                        caller.name(),
                        clock.instant(),
                        caller.has(Role.ADMIN) ? null : caller.id());
        var relevant = lines.stream().filter(Line::concernsShop).toList();
        var uploaded = matched(relevant, upload);
        var stored = writer.store(uploaded, relevant);
        var added = stored.added();

        return new UploadedStatement(
                count(added, State.MATCHED),
                count(added, State.UNMATCHED),
                count(added, State.NOT_COUNTED),
                uploaded.size() - added.size(),
                stored.secondTexts(),
                stored.heldOrders(),
                count(added, State.DISMISSED),
                statement.debits() - debits.size(),
                statement.pending(),
                statement.otherRows(),
                all.size() - recent.size(),
                lines.size() - relevant.size(),
                lines.stream()
                        .filter(it -> it.notCountedReason() == NotCountedReason.OTHER_ACCOUNT)
                        .map(it -> it.item().account())
                        .distinct()
                        .limit(UploadedStatement.ACCOUNTS_MAX)
                        .toList());
    }

    private void rejectUnreadableRowsOfOrders(BankStatement statement) {
        var rows = statement.unreadableRows();
        var named = matcher.byNumber(rows.stream().map(BankStatement.UnreadableRow::text).toList());
        for (int i = 0; i < rows.size(); i++) {
            if (!named.get(i).numbers().isEmpty()) {
                throw rows.get(i).error().problemInRow(rows.get(i).number());
            }
        }
    }

    /// The order needs no recorded money yet, because its credit may still await confirmation.
    private List<Item> debitsOfOrders(BankStatement statement) {
        var debits =
                statement.allItems().stream()
                        .filter(it -> it.kind() == BankStatement.Kind.DEBIT)
                        .toList();
        var named = namedBy(debits);
        return IntStream.range(0, debits.size())
                .filter(i -> !named.get(i).numbers().isEmpty())
                .mapToObj(debits::get)
                .toList();
    }

    private List<Named> namedBy(List<Item> items) {
        return matcher.byNumber(items.stream().map(it -> it.line().allText()).toList());
    }

    private @Nullable NotCountedReason notCountedReasonOf(
            Item item, Named named, BankAccount account) {
        // The order may have been paid into the shop's previous account.
        boolean isDebitOfOrder = item.line().amount() < 0 && !named.numbers().isEmpty();
        if (!isDebitOfOrder
                && !item.account().isEmpty()
                && !isSameAccount(item.account(), account.number())) {
            return NotCountedReason.OTHER_ACCOUNT;
        }
        boolean isForeign = !item.line().currency().equals(settings.get().region().currency());
        return switch (item.kind()) {
            case REVERSAL -> NotCountedReason.REVERSAL;
            case DEBIT -> NotCountedReason.DEBIT;
            case BATCH -> NotCountedReason.BATCH;
            case CREDIT -> isForeign ? NotCountedReason.OTHER_CURRENCY : null;
        };
    }

    /// A file or the settings may have the domestic number, which is a part of the IBAN.
    static boolean isSameAccount(String one, String other) {
        var first = plainAccount(one);
        var second = plainAccount(other);
        return first.equals(second) || isPartOfIban(first, second) || isPartOfIban(second, first);
    }

    private static String plainAccount(String number) {
        return Alphanumerics.of(number).toUpperCase(Locale.ROOT).replaceFirst("^(IBAN|0+)", "");
    }

    private static boolean isPartOfIban(String number, String iban) {
        return number.length() >= DOMESTIC_NUMBER_LENGTH_MIN
                && iban.matches("[A-Z]{2}\\d{2}.+")
                && iban.contains(number);
    }

    /// Returns a transfer for each line, in the same order.
    private List<BankTransfer> matched(List<Line> lines, Upload upload) {
        Set<OrderId> matchedOrders = new HashSet<>();
        for (var line : lines) {
            var order = line.named().order();
            if (order != null && line.notCountedReason() == null) {
                matchedOrders.add(order.id());
            }
            line.paidTogether().forEach(it -> matchedOrders.add(it.id()));
        }
        var proposals =
                matcher.proposals(
                        lines.stream()
                                .filter(Line::needsProposal)
                                .map(it -> it.item().line().amount())
                                .collect(Collectors.toSet()),
                        matchedOrders);
        List<BankTransfer> matched = new ArrayList<>();
        for (var line : lines) {
            matched.add(
                    line.needsProposal()
                            ? transfer(
                                    line,
                                    proposals.take(line.item().line()).orElse(null),
                                    MatchedBy.NAME_AND_AMOUNT,
                                    upload)
                            : transfer(line, line.named().order(), line.named().by(), upload));
        }
        return matched;
    }

    private BankTransfer transfer(Line line, @Nullable Order order, MatchedBy by, Upload upload) {
        return BankTransfer.uploaded(
                ids.next(),
                line.item().line(),
                line.named().numbers(),
                line.notCountedReason(),
                order == null ? null : new Match(order.id(), by),
                order == null ? null : order.customerId(),
                upload);
    }

    private static int count(List<BankTransfer> transfers, State state) {
        return (int) transfers.stream().filter(it -> it.state() == state).count();
    }
}
