package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.EndedSagaCounter;
import com.winemall.orchestrator.saga.execution.OperatorHandler;
import com.winemall.orchestrator.saga.execution.SagaPhase;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository.Entry;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository.Search;
import com.winemall.orchestrator.saga.execution.StuckReasonResolver;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Operator endpoints to diagnose a stuck order, and to retry, cancel, pause or resume its saga.
@RestController
@RequestMapping("/api/sagas")
class SagaController {

    private final SagaFinder finder;
    private final SagaQueryRepository queries;
    private final OperatorHandler handler;
    private final StuckReasonResolver stuckReasons;
    private final EndedSagaCounter endedSagas;
    private final Clock clock;

    SagaController(
            SagaFinder finder,
            SagaQueryRepository queries,
            OperatorHandler handler,
            StuckReasonResolver stuckReasons,
            EndedSagaCounter endedSagas,
            Clock clock) {
        this.finder = finder;
        this.queries = queries;
        this.handler = handler;
        this.stuckReasons = stuckReasons;
        this.endedSagas = endedSagas;
        this.clock = clock;
    }

    /// @param state the saga state to filter by
    /// @param phase the phase to filter by. `COMPENSATED` covers the last 24 hours
    /// @param stuck true to return only stuck sagas
    /// @param reason the cancellation reason to filter by
    /// @param q an order ID or its last eight characters, a customer or product ID, a promo code,
    ///   or part of a product name or cancellation reason
    @Operation(
            summary = "List sagas",
            description =
                    """
                    Returns sagas, newest first, excluding those that ended more than 90 days ago.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<SagaView> search(
            @RequestParam(required = false) @Nullable SagaState state,
            @RequestParam(required = false) @Nullable SagaPhase phase,
            @RequestParam(required = false) @Nullable Boolean stuck,
            @RequestParam(required = false) @Nullable CancelReason reason,
            @RequestParam(required = false) @Nullable String q,
            @Valid Paging paging) {
        var now = clock.instant();
        var search = new Search(state, phase, stuck, reason, q);
        var after = paging.after() == null ? null : new OrderId(paging.after());
        var entries = queries.search(search, now, after, paging.offset(), paging.size());
        var reasons = stuckReasons.of(entries.stream().map(Entry::saga).toList(), now);
        var adjustments =
                queries.adjustments(entries.stream().map(it -> it.saga().orderId()).toList());
        return PageOf.of(
                entries.stream()
                        .map(entry -> {
                            var id = entry.saga().orderId();
                            return SagaView.of(entry, adjustments.get(id), reasons.get(id), null);
                        })
                        .toList(),
                paging,
                () -> queries.count(search, now, paging.countLimit()));
    }

    /// Counts the in-flight sagas, and those that ended in the last hour.
    @Operation(
            summary = "Retrieve saga counts",
            description =
                    """
                    Counts open sagas by state, and ended sagas per minute for the last hour.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/summary")
    SagaSummary summary() {
        var now = clock.instant();
        return SagaSummary.of(queries.openSagas(now), endedSagas.lastHour(now));
    }

    /// @param orderId the order ID
    @Operation(
            summary = "Retrieve a saga",
            description =
                    """
                    Returns an order's saga and its log. See `docs/reference/asyncapi.yaml` for the message
                    formats. After 90 days, the log retains only timeline entries.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/{orderId}")
    SagaView find(@PathVariable UUID orderId) {
        return view(new OrderId(orderId));
    }

    /// Performs a dry run of an action.
    ///
    /// @param orderId the order ID
    /// @param action the action to preview
    /// @param reason the operator's reason for the action
    @Operation(
            summary = "Preview a saga action",
            description =
                    """
                    Performs a dry run. Returns the resulting state, the messages to be sent
                    (`sends`) and the steps to be compensated (`laterCompensations`).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping("/{orderId}/preview")
    PreviewView preview(
            Caller caller,
            @PathVariable UUID orderId,
            @RequestParam OperatorAction action,
            @RequestParam(required = false) @Nullable @Size(max = 500) String reason) {
        var id = new OrderId(orderId);
        var decision =
                finder.find(id)
                        .flatMap(_ -> handler.preview(request(caller, id, action, reason, null)))
                        .orElseThrow(() -> notFound(id));
        if (!decision.changed()) {
            throw wrongStatus(action, decision.saga().state());
        }
        return PreviewView.of(action, decision);
    }

    /// @param orderId the order ID
    @Operation(
            summary = "Cancel a saga",
            description =
                    """
                    Cancels the order and shows `message` to the customer. Preview the effect with
                    `GET /api/sagas/{orderId}/preview`. A `WRONG_STATUS` error includes the saga's
                    `state`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{orderId}/cancel")
    @ApiResponse(responseCode = "202", useReturnTypeSchema = true)
    ResponseEntity<SagaView> cancel(
            Caller caller, @PathVariable UUID orderId, @Valid @RequestBody Reason reason) {
        return handle(caller, orderId, OperatorAction.CANCEL, reason.reason(), reason.message());
    }

    /// @param orderId the order ID
    @Operation(
            summary = "Retry a saga step",
            description =
                    """
                    Resends the pending command. Preview the effect with `GET
                    /api/sagas/{orderId}/preview`. A `WRONG_STATUS` error includes the saga's
                    `state`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{orderId}/retry")
    @ApiResponse(responseCode = "202", useReturnTypeSchema = true)
    ResponseEntity<SagaView> retry(
            Caller caller,
            @PathVariable UUID orderId,
            @Valid @RequestBody(required = false) @Nullable Note note) {
        return handle(caller, orderId, OperatorAction.RETRY, reasonOf(note), null);
    }

    /// @param orderId the order ID
    @Operation(
            summary = "Pause a saga",
            description =
                    """
                    Preview the effect with `GET /api/sagas/{orderId}/preview`. A `WRONG_STATUS`
                    error includes the saga's `state`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{orderId}/pause")
    @ApiResponse(responseCode = "202", useReturnTypeSchema = true)
    ResponseEntity<SagaView> pause(
            Caller caller,
            @PathVariable UUID orderId,
            @Valid @RequestBody(required = false) @Nullable Note note) {
        return handle(caller, orderId, OperatorAction.PAUSE, reasonOf(note), null);
    }

    /// @param orderId the order ID
    @Operation(
            summary = "Resume a saga",
            description =
                    """
                    Preview the effect with `GET /api/sagas/{orderId}/preview`. A `WRONG_STATUS`
                    error includes the saga's `state`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{orderId}/resume")
    @ApiResponse(responseCode = "202", useReturnTypeSchema = true)
    ResponseEntity<SagaView> resume(
            Caller caller,
            @PathVariable UUID orderId,
            @Valid @RequestBody(required = false) @Nullable Note note) {
        return handle(caller, orderId, OperatorAction.RESUME, reasonOf(note), null);
    }

    private static @Nullable String reasonOf(@Nullable Note note) {
        return note == null ? null : note.reason();
    }

    private ResponseEntity<SagaView> handle(
            Caller caller,
            UUID id,
            OperatorAction action,
            @Nullable String reason,
            @Nullable String message) {
        var orderId = new OrderId(id);
        if (finder.find(orderId).isEmpty()) {
            throw notFound(orderId);
        }
        boolean changed = handler.handle(request(caller, orderId, action, reason, message));
        var after = view(orderId);
        if (!changed) {
            throw wrongStatus(action, after.state());
        }
        return ResponseEntity.accepted().body(after);
    }

    private static OperatorRequest request(
            Caller caller,
            OrderId orderId,
            OperatorAction action,
            @Nullable String reason,
            @Nullable String message) {
        return new OperatorRequest(
                orderId,
                action,
                caller.nameAndId(),
                reason == null ? "no reason given" : reason,
                message == null || message.isBlank() ? null : message.strip());
    }

    private SagaView view(OrderId orderId) {
        var entry = finder.find(orderId).orElseThrow(() -> notFound(orderId));
        var reasons = stuckReasons.of(List.of(entry.saga()), clock.instant());
        var adjusted = queries.adjustments(List.of(orderId)).get(orderId);
        return SagaView.of(entry, adjusted, reasons.get(orderId), queries.log(orderId));
    }

    private static ProblemException notFound(OrderId orderId) {
        return new ProblemException(
                SagaProblem.ORDER_NOT_FOUND, "There is no order " + orderId + ".");
    }

    private static ProblemException wrongStatus(OperatorAction action, SagaState state) {
        var detail =
                switch (action) {
                    case RETRY -> "The saga has no pending command, or it is paused.";
                    case CANCEL ->
                            "The saga cannot be cancelled in state %s. Cancel a completed order with POST /api/orders/{id}/cancellation."
                                    .formatted(state);
                    case PAUSE -> "The saga has ended or is paused already.";
                    case RESUME -> "The saga is not paused.";
                };
        return new ProblemException(SagaProblem.WRONG_STATUS, detail, Map.of("state", state));
    }

    /// A request to cancel an order's saga.
    ///
    /// @param reason the internal reason, recorded in the saga log
    /// @param message the message to the customer, shown on the order page and in the email
    record Reason(
            @NotBlank @Size(max = 500) String reason, @Nullable @Size(max = 500) String message)
            implements StrictBody {}

    /// An operator's note on a saga action.
    ///
    /// @param reason the internal reason, recorded in the saga log
    record Note(@Nullable @Size(max = 500) String reason) {}
}
