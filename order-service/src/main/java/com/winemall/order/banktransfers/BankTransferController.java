package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.State;
import com.winemall.order.banktransfers.BankTransferViews.BankTransferView;
import com.winemall.order.banktransfers.DecideTransfersHandler.Choice;
import com.winemall.order.banktransfers.DecideTransfersHandler.Result;
import com.winemall.order.banktransfers.DecideTransfersHandler.TransferResult;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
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

    private final BankTransfers transfers;
    private final BankTransferViews views;
    private final DecideTransfersHandler deciding;
    private final OrderMatcher matcher;

    BankTransferController(
            BankTransfers transfers,
            BankTransferViews views,
            DecideTransfersHandler deciding,
            OrderMatcher matcher) {
        this.transfers = transfers;
        this.views = views;
        this.deciding = deciding;
        this.matcher = matcher;
    }

    @Operation(
            summary = "List the transfers of the uploaded bank statements",
            description =
                    """
                    `state` is `MATCHED`, `UNMATCHED` or `NOT_COUNTED`, `OPEN` for these three, or
                    `DECIDED` for those that are `RECORDED` or `DISMISSED`. A transfer is kept for
                    about three months.

                    A matched transfer has the `effect` that recording it would have after the
                    earlier ones of its order. It is `sure` if it names its order and is exactly
                    what that order lacks. A match by `NAME_AND_AMOUNT` is only a proposal. A
                    transfer with an `obstacle` can only be dismissed.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/bank-transfers")
    PageOf<BankTransferView> list(@RequestParam Selection state, @Valid Paging paging) {
        paging.refuseAfter();
        return PageOf.of(
                views.of(transfers.page(state.states(), paging.offset(), paging.size())),
                paging,
                () -> transfers.count(state.states()));
    }

    @Operation(
            summary = "Record matched transfers as money",
            description =
                    """
                    Each transfer becomes an entry of money of its order, as with
                    `POST /api/orders/{id}/money-entries`. The answer does not wait until the orders
                    are paid. An `effect` other than `PAYS` has to be repeated as `accept`.

                    `result` is `DONE`, `UNCHANGED` for a transfer that was recorded before, or the
                    reason why it was left out. `CHANGED` means that it was dismissed, or is not
                    matched to `orderId`. `OWN_UPLOAD` means that the order belongs to the only
                    member of staff who has uploaded the transfer.
                    """)
    @RolesAllowed("SUPPORT")
    @PostMapping("/api/bank-transfers/confirmations")
    TransferResults confirm(Caller caller, @Valid @RequestBody TransferConfirmations body) {
        Map<UUID, Choice> choices = new LinkedHashMap<>();
        body.transfers()
                .forEach(it ->
                        choices.put(it.id(), new Choice(new OrderId(it.orderId()), it.accept())));
        return TransferResults.of(choices.keySet(), deciding.confirm(choices, caller));
    }

    @Operation(
            summary = "Record a transfer for an order that staff have chosen",
            description =
                    """
                    The transfer may be unmatched, or matched to another order. If it does not
                    simply pay the order, the answer is `EFFECT_NOT_ACCEPTED` with the `effect`, and
                    the call has to be repeated with that effect as `accept`. The money for an order
                    that was reinstated goes to the new one. To undo the call, withdraw the order's
                    entry of money.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "403 OWN_UPLOAD",
        "404 ORDER_NOT_FOUND",
        "404 TRANSFER_NOT_FOUND",
        "409 EFFECT_NOT_ACCEPTED",
        "409 NO_DIRECT_PAYMENT",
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
        return done(deciding.assign(transfer, order, body.accept(), caller));
    }

    @Operation(
            summary = "Dismiss transfers that are not to be recorded",
            description =
                    """
                    A dismissed transfer stays known, so a later file does not bring it back.
                    `result` is `DONE`, `UNCHANGED`, or `CHANGED` for a transfer that is recorded. It
                    is `OWN_ORDER` or `CONFLICT_OF_INTEREST` if the transfer is matched to the
                    caller's own order, or to one of a sale that the caller has entered.
                    """)
    @RolesAllowed("SUPPORT")
    @PostMapping("/api/bank-transfers/dismissals")
    TransferResults dismiss(Caller caller, @Valid @RequestBody TransferDismissals body) {
        Map<UUID, TransferResult> results = new HashMap<>();
        transfers
                .withIds(body.ids())
                .forEach(it -> results.put(it.id(), deciding.dismiss(it, caller)));
        return TransferResults.of(body.ids(), results);
    }

    @Operation(
            summary = "Open a dismissed transfer again",
            description = "The call has no effect on a transfer that is open.")
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"404 TRANSFER_NOT_FOUND", "409 TRANSFER_DECIDED"})
    @DeleteMapping("/api/bank-transfers/{id}/dismissal")
    BankTransferView reopen(Caller caller, @PathVariable UUID id) {
        return done(deciding.reopen(find(id), caller));
    }

    private BankTransfer find(UUID id) {
        return transfers.withIds(List.of(id)).stream()
                .findAny()
                .orElseThrow(() ->
                        new ProblemException(
                                TransferProblem.TRANSFER_NOT_FOUND, "There is no transfer " + id));
    }

    private BankTransferView done(TransferResult outcome) {
        return switch (outcome.result()) {
            case DONE, UNCHANGED -> views.of(List.of(find(outcome.id()))).getFirst();
            case CHANGED ->
                    throw new ProblemException(
                            TransferProblem.TRANSFER_DECIDED,
                            "Read it again. A recorded transfer is open again once its entry of money is withdrawn");
            case NOT_ACCEPTED ->
                    throw new ProblemException(
                            TransferProblem.EFFECT_NOT_ACCEPTED,
                            "Nothing was recorded. Repeat the call with the effect as accept",
                            Map.of("effect", Objects.requireNonNull(outcome.effect())));
            case NOT_COUNTED ->
                    throw new ProblemException(
                            TransferProblem.TRANSFER_NOT_COUNTED,
                            "Check it with the bank, record any money on the order itself, and dismiss the transfer");
            case NO_DIRECT_PAYMENT ->
                    throw new ProblemException(
                            OrderProblem.NO_DIRECT_PAYMENT,
                            "Choose the payment method first: PUT /api/orders/{id}/way-to-pay");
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
                            "The transfer is matched to an order of an event that you have entered; ask another member of staff to decide");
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

    record TransferConfirmations(
            @NotNull @Size(min = 1, max = Paging.SIZE_MAX)
                    List<@NotNull @Valid TransferConfirmation> transfers)
            implements StrictBody {}

    /// @param orderId as the list has shown it
    record TransferConfirmation(@NotNull UUID id, @NotNull UUID orderId, @Nullable Effect accept)
            implements StrictBody {}

    record TransferAssignment(@NotNull UUID orderId, @Nullable Effect accept)
            implements StrictBody {}

    record TransferDismissals(
            @NotNull @Size(min = 1, max = Paging.SIZE_MAX) List<@NotNull UUID> ids)
            implements StrictBody {}

    /// @param transfers in the order of the request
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
