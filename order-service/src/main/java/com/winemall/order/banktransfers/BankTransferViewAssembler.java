package com.winemall.order.banktransfers;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.MatchedBy;
import com.winemall.order.banktransfers.BankTransfer.NotCountedReason;
import com.winemall.order.banktransfers.BankTransfer.State;
import com.winemall.order.orders.SeparationOfDuties;
import com.winemall.order.orders.core.order.Order;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Shows transfers with what recording them would do now.
@Component
class BankTransferViewAssembler {

    private final BankTransferRepository transfers;
    private final OrderMatcher matcher;
    private final SeparationOfDuties duties;
    private final Clock clock;

    BankTransferViewAssembler(
            BankTransferRepository transfers,
            OrderMatcher matcher,
            SeparationOfDuties duties,
            Clock clock) {
        this.transfers = transfers;
        this.matcher = matcher;
        this.duties = duties;
        this.clock = clock;
    }

    List<BankTransferView> of(List<BankTransfer> page) {
        var orders = matcher.current(DecideTransfersHandler.matchedOrders(page));
        var previews = previews(orders);
        return page.stream()
                .map(it -> {
                    var match = it.match();
                    var order = match == null ? null : orders.get(match.orderId());
                    return view(it, order, previews.get(it.id()));
                })
                .toList();
    }

    /// Goes through all open transfers of the orders, because an earlier one may be on another
    /// page.
    private Map<UUID, Preview> previews(Map<OrderId, Order> orders) {
        var open = transfers.matchedTo(orders.keySet());
        var reversals = transfers.reversalsOf(open);
        Map<OrderId, List<Long>> pendingAmounts = new HashMap<>();
        Map<UUID, Preview> previews = new HashMap<>();
        for (var transfer : open) {
            var match = Objects.requireNonNull(transfer.match());
            var order = Objects.requireNonNull(orders.get(match.orderId()));
            var earlier = pendingAmounts.computeIfAbsent(order.id(), _ -> new ArrayList<>());
            var effect = Effect.of(transfer, order, earlier, reversals, clock.instant());
            boolean isExactMatch =
                    effect == Effect.PAYS
                            && earlier.isEmpty()
                            && match.by() != MatchedBy.NAME_AND_AMOUNT;
            previews.put(
                    transfer.id(),
                    new Preview(effect, Effect.missing(order, earlier), isExactMatch));
            if (!effect.isSuspect()) {
                earlier.add(transfer.line().amount());
            }
        }
        return previews;
    }

    private BankTransferView view(
            BankTransfer transfer, @Nullable Order order, @Nullable Preview preview) {
        var line = transfer.line();
        var match = transfer.match();
        var decision = transfer.decision();
        var second = transfer.secondText();
        boolean isOwn = order != null && duties.barsCallerFrom(order.customerId());
        return new BankTransferView(
                transfer.id(),
                transfer.state(),
                line.bookedOn(),
                line.amount(),
                line.currency().getCurrencyCode(),
                BigDecimal.valueOf(line.amount(), line.currency().getDefaultFractionDigits())
                        .toPlainString(),
                line.payer(),
                line.remittance(),
                second == null ? null : second.text(),
                second == null ? null : second.uploadedBy(),
                transfer.part() == null ? null : transfer.wholeAmount(),
                transfer.notCountedReason(),
                order == null ? null : order.id(),
                order == null ? null : order.customerId(),
                match == null ? null : match.by(),
                preview == null ? null : preview.effect(),
                preview == null ? null : preview.missing(),
                preview != null && preview.isExactMatch() && !isOwn,
                isOwn,
                transfer.upload().by(),
                transfer.upload().at(),
                decision == null ? null : decision.by(),
                decision == null ? null : decision.at());
    }

    private record Preview(Effect effect, long missing, boolean isExactMatch) {}

    /// A transfer imported from a bank statement.
    ///
    /// @param id the transfer ID
    /// @param state the reconciliation status
    /// @param bookedOn the bank's booking date
    /// @param amount the amount, in minor units of `currency`; negative for a debit
    /// @param currency the ISO 4217 currency code
    /// @param decimalAmount the amount in major units, for clients that do not know the currency
    /// @param payer the payer's name
    /// @param remittance the remittance information
    /// @param secondText the payer and remittance information in a later file, if they differ and
    ///   lead to an order
    /// @param secondUploadedBy the staff member who uploaded that later file
    /// @param wholeAmount the booked amount, in minor units of `currency`, if `amount` is only this
    ///   order's part of it
    /// @param notCountedReason why the transfer cannot be recorded. `BATCH` is a batch booking
    ///   whose individual amounts are missing or do not add up. `DEBIT` references an order and may
    ///   have reversed its payment. `REFUND` is a debit that a recorded refund explains, and is
    ///   dismissed on import
    /// @param orderId the matched order's ID
    /// @param customerId the matched order's customer ID
    /// @param matchedBy how the transfer was matched to the order
    /// @param effect the effect of recording the transfer. `PAYS` means that it settles the order
    ///   exactly
    /// @param missing the order's outstanding balance before this transfer, in minor units of the
    ///   shop's currency
    /// @param exactMatch whether the transfer references its order and equals the outstanding
    ///   balance
    /// @param ownOrder whether separation of duties requires another staff member to handle the
    ///   transfer
    /// @param uploadedBy the staff member who uploaded the statement
    /// @param uploadedAt when the statement was uploaded
    /// @param decidedBy the staff member who recorded or dismissed the transfer
    /// @param decidedAt when the transfer was recorded or dismissed
    record BankTransferView(
            UUID id,
            State state,
            LocalDate bookedOn,
            long amount,
            String currency,
            String decimalAmount,
            String payer,
            String remittance,
            @Nullable String secondText,
            @Nullable String secondUploadedBy,
            @Nullable Long wholeAmount,
            @Nullable NotCountedReason notCountedReason,
            @Nullable OrderId orderId,
            @Nullable CustomerId customerId,
            @Nullable MatchedBy matchedBy,
            @Nullable Effect effect,
            @Nullable Long missing,
            boolean exactMatch,
            boolean ownOrder,
            String uploadedBy,
            Instant uploadedAt,
            @Nullable String decidedBy,
            @Nullable Instant decidedAt) {}
}
