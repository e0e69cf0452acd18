package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.State;
import com.winemall.order.banktransfers.BankTransferViewAssembler.BankTransferView;
import com.winemall.order.banktransfers.DecideTransfersHandler.Choice;
import com.winemall.order.banktransfers.DecideTransfersHandler.Result;
import com.winemall.order.banktransfers.DecideTransfersHandler.TransferResult;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// The transfers of the uploaded bank statements, and what staff decide about them.
@RestController
class BankTransferController {

    private final BankTransferRepository transfers;
    private final BankTransferViewAssembler views;
    private final DecideTransfersHandler decideHandler;
    private final OrderMatcher matcher;

    BankTransferController(
            BankTransferRepository transfers,
            BankTransferViewAssembler views,
            DecideTransfersHandler decideHandler,
            OrderMatcher matcher) {
        this.transfers = transfers;
        this.views = views;
        this.decideHandler = decideHandler;
        this.matcher = matcher;
    }

    /// @param state the status to filter by. `OPEN` covers `MATCHED`, `UNMATCHED` and
    ///   `NOT_COUNTED`; `DECIDED` covers `RECORDED` and `DISMISSED`
    @Operation(
            summary = "List bank transfers",
            description =
                    """
                    Returns imported transfers, which are retained for about three months.

                    A matched transfer's `effect` assumes that its order's earlier transfers are
                    recorded first. `exactMatch` is true if the transfer references its order and equals
                    the outstanding balance. A `NAME_AND_AMOUNT` match is only a suggestion. A
                    transfer with a `notCountedReason` can only be dismissed.

                    A transfer that references several orders and equals their balances is listed
                    once per order, with `wholeAmount`. If two files have different texts for a
                    transfer, it has a `secondText` and the effect `TEXTS_DIFFER`.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/bank-transfers")
    PageOf<BankTransferView> list(@RequestParam Selection state, @Valid Paging paging) {
        paging.rejectAfter();
        return PageOf.of(
                views.of(transfers.page(state.states(), paging.offset(), paging.size())),
                paging,
                () -> transfers.count(state.states()));
    }

    @Operation(
            summary = "Confirm bank transfers",
            description =
                    """
                    Records each transfer as a payment entry on its matched order, like `POST
                    /api/orders/{id}/money-entries`, without waiting for the orders to become paid.
                    Acknowledge any `effect` other than `PAYS` by sending it as `accept`.

                    `result` is `DONE`, `UNCHANGED` if already recorded, or the reason the transfer
                    was skipped. `CHANGED` means that it was dismissed or is not matched to
                    `orderId`. `OWN_UPLOAD` means that the order belongs to the only staff member
                    who uploaded the transfer.
                    """)
    @RolesAllowed("SUPPORT")
    @PostMapping("/api/bank-transfers/confirmations")
    TransferResults confirm(Caller caller, @Valid @RequestBody TransferConfirmations body) {
        Map<UUID, Choice> choices = new LinkedHashMap<>();
        body.transfers()
                .forEach(it ->
                        choices.put(it.id(), new Choice(new OrderId(it.orderId()), it.accept())));
        return TransferResults.of(choices.keySet(), decideHandler.confirm(choices, caller));
    }

    /// @param id the bank transfer ID
    @Operation(
            summary = "Assign a bank transfer to an order",
            description =
                    """
                    Records a transfer that is unmatched or matched to another order. Unless it pays
                    the order exactly, the request fails with `EFFECT_NOT_ACCEPTED` and an `effect`;
                    retry with that value as `accept`. Payments for a reinstated order go to the new
                    order. To undo an assignment, void the order's payment entry.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "403 OWN_UPLOAD",
        "404 ORDER_NOT_FOUND",
        "404 TRANSFER_NOT_FOUND",
        "409 EFFECT_NOT_ACCEPTED",
        "409 NO_OFFLINE_PAYMENT",
        "409 TOO_MANY_ENTRIES",
        "409 TRANSFER_DECIDED",
        "409 TRANSFER_NOT_COUNTED"
    })
    @PostMapping("/api/bank-transfers/{id}/assignment")
    BankTransferView assign(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody TransferAssignment body) {
        var transfer = find(id);
        var order =
                matcher.current(List.of(new OrderId(body.orderId()))).values().stream()
                        .findAny()
                        .orElseThrow(() -> OrderProblem.notFound(body.orderId()));
        return viewOrThrow(decideHandler.assign(transfer, order, body.accept(), caller));
    }

    @Operation(
            summary = "Dismiss bank transfers",
            description =
                    """
                    Marks transfers as not to be recorded. Later imports do not restore them.
                    `result` is `DONE`, `UNCHANGED`, or `CHANGED` if the transfer is already
                    recorded. It is `OWN_ORDER` if the matched order is the caller's, and
                    `CONFLICT_OF_INTEREST` if the order belongs to a sale that the caller entered.
                    """)
    @RolesAllowed("SUPPORT")
    @PostMapping("/api/bank-transfers/dismissals")
    TransferResults dismiss(Caller caller, @Valid @RequestBody TransferDismissals body) {
        Map<UUID, TransferResult> results = new HashMap<>();
        transfers
                .withIds(body.ids())
                .forEach(it -> results.put(it.id(), decideHandler.dismiss(it, caller)));
        return TransferResults.of(body.ids(), results);
    }

    /// @param id the bank transfer ID
    @Operation(
            summary = "Reopen a bank transfer",
            description = "Undoes a dismissal. Has no effect on an open transfer.")
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"404 TRANSFER_NOT_FOUND", "409 TRANSFER_DECIDED"})
    @DeleteMapping("/api/bank-transfers/{id}/dismissal")
    BankTransferView reopen(Caller caller, @PathVariable UUID id) {
        return viewOrThrow(decideHandler.reopen(find(id), caller));
    }

    private BankTransfer find(UUID id) {
        return transfers.withIds(List.of(id)).stream()
                .findAny()
                .orElseThrow(() ->
                        new ProblemException(
                                TransferProblem.TRANSFER_NOT_FOUND, "There is no transfer " + id));
    }

    private BankTransferView viewOrThrow(TransferResult outcome) {
        return switch (outcome.result()) {
            case DONE, UNCHANGED -> views.of(List.of(find(outcome.id()))).getFirst();
            case CHANGED ->
                    throw new ProblemException(
                            TransferProblem.TRANSFER_DECIDED,
                            "Retrieve it again. A recorded transfer reopens when its payment entry is voided");
            case NOT_ACCEPTED ->
                    throw new ProblemException(
                            TransferProblem.EFFECT_NOT_ACCEPTED,
                            "Nothing was recorded. Retry with accept set to the effect",
                            Map.of("effect", Objects.requireNonNull(outcome.effect())));
            case NOT_COUNTED ->
                    throw new ProblemException(
                            TransferProblem.TRANSFER_NOT_COUNTED,
                            "Check it with the bank, record any money on the order itself, and dismiss the transfer");
            case NO_OFFLINE_PAYMENT ->
                    throw new ProblemException(
                            OrderProblem.NO_OFFLINE_PAYMENT,
                            "Choose the payment method first: PUT /api/orders/{id}/payment-method");
            case TOO_MANY_ENTRIES ->
                    throw new ProblemException(
                            OrderProblem.TOO_MANY_ENTRIES,
                            "No further money can be recorded for it");
            case OWN_ORDER ->
                    throw new ProblemException(
                            OrderProblem.OWN_ORDER,
                            "The order belongs to you; ask a colleague or an administrator");
            case OWN_UPLOAD ->
                    throw new ProblemException(
                            TransferProblem.OWN_UPLOAD,
                            "Download the statement from the bank yourself, and upload it");
            case CONFLICT_OF_INTEREST ->
                    throw new ProblemException(
                            OrderProblem.CONFLICT_OF_INTEREST,
                            "The transfer is matched to an order of a sale that you have entered; ask another member of staff to decide");
        };
    }

    enum Selection {
        OPEN,
        MATCHED,
        UNMATCHED,
        NOT_COUNTED,
        DECIDED;

        Set<State> states() {
            return switch (this) {
                case OPEN -> Set.of(State.MATCHED, State.UNMATCHED, State.NOT_COUNTED);
                case MATCHED -> Set.of(State.MATCHED);
                case UNMATCHED -> Set.of(State.UNMATCHED);
                case NOT_COUNTED -> Set.of(State.NOT_COUNTED);
                case DECIDED -> Set.of(State.RECORDED, State.DISMISSED);
            };
        }
    }

    /// A request to record matched bank transfers as payments.
    ///
    /// @param transfers the transfers to confirm
    record TransferConfirmations(
            @NotNull @Size(min = 1, max = Paging.SIZE_MAX)
                    List<@NotNull @Valid TransferConfirmation> transfers)
            implements StrictBody {}

    /// The confirmation of one matched bank transfer.
    ///
    /// @param id the transfer ID
    /// @param orderId the matched order ID, as shown in the transfer list
    /// @param accept the effect that the caller acknowledges; required unless the effect is `PAYS`
    record TransferConfirmation(@NotNull UUID id, @NotNull UUID orderId, @Nullable Effect accept)
            implements StrictBody {}

    /// A request to assign a bank transfer to an order.
    ///
    /// @param orderId the order ID
    /// @param accept the effect that the caller acknowledges; required unless the effect is `PAYS`
    record TransferAssignment(@NotNull UUID orderId, @Nullable Effect accept)
            implements StrictBody {}

    /// A request to dismiss bank transfers.
    ///
    /// @param ids the transfer IDs
    record TransferDismissals(
            @NotNull @Size(min = 1, max = Paging.SIZE_MAX) List<@NotNull UUID> ids)
            implements StrictBody {}

    /// The results of a bulk action on bank transfers.
    ///
    /// @param transfers one result per transfer, in request order
    record TransferResults(List<TransferResult> transfers) {

        static TransferResults of(Collection<UUID> ids, Map<UUID, TransferResult> results) {
            return new TransferResults(
                    ids.stream()
                            .distinct()
                            .map(id ->
                                    results.getOrDefault(
                                            id, new TransferResult(id, Result.CHANGED, null)))
                            .toList());
        }
    }
}
