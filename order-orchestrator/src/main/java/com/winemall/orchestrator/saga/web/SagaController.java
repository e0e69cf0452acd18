package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.saga.EndedSagas;
import com.winemall.orchestrator.saga.OperatorHandler;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.orchestrator.saga.SagaQueries;
import com.winemall.orchestrator.saga.SagaQueries.Entry;
import com.winemall.orchestrator.saga.SagaQueries.Search;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.StuckReasons;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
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

/// Operators find out why an order does not proceed, and retry, cancel, pause or resume its saga.
@RestController
@RequestMapping("/api/sagas")
class SagaController {

    private final SagaFinder finder;
    private final SagaQueries queries;
    private final OperatorHandler handler;
    private final StuckReasons stuckReasons;
    private final EndedSagas endedSagas;
    private final Clock clock;

    SagaController(
            SagaFinder finder,
            SagaQueries queries,
            OperatorHandler handler,
            StuckReasons stuckReasons,
            EndedSagas endedSagas,
            Clock clock) {
        this.finder = finder;
        this.queries = queries;
        this.handler = handler;
        this.stuckReasons = stuckReasons;
        this.endedSagas = endedSagas;
        this.clock = clock;
    }

    @Operation(
            summary = "Search the sagas",
            description =
                    """
                    The newest saga comes first, and those that ended more than 90 days ago are not
                    listed. `q` is an order's id or its last eight characters, a customer's or a
                    product's id, a coupon code, or a part of a wine's name or of the reason for a
                    cancellation. A line has `left`, its remaining quantity, once some of its
                    bottles were cancelled or refunded.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<SagaView> search(
            @RequestParam(required = false) @Nullable SagaState state,
            @RequestParam(required = false) @Nullable Boolean stuck,
            @RequestParam(required = false) @Nullable CancelReason reason,
            @RequestParam(required = false) @Nullable String q,
            @Valid Paging paging) {
        var now = clock.instant();
        var search = new Search(state, stuck, reason, q);
        var after = paging.after() == null ? null : new OrderId(paging.after());
        var entries = queries.search(search, now, after, paging.offset(), paging.size());
        var reasons = stuckReasons.of(entries.stream().map(Entry::saga).toList(), now);
        var reductions =
                queries.reductions(entries.stream().map(it -> it.saga().orderId()).toList());
        return PageOf.of(
                entries.stream()
                        .map(entry -> {
                            var id = entry.saga().orderId();
                            return SagaView.of(entry, reductions.get(id), reasons.get(id), null);
                        })
                        .toList(),
                paging,
                () -> queries.count(search, now));
    }

    /// What is under way, and how orders ended in the last hour.
    @Operation(
            summary = "Count the open sagas, and those that have just ended",
            description = "The sagas that ended are counted for each minute of the last hour.")
    @RolesAllowed("ADMIN")
    @GetMapping("/summary")
    SagaSummary summary() {
        var now = clock.instant();
        return SagaSummary.of(queries.openSagas(now), endedSagas.lastHour(now));
    }

    @Operation(
            summary = "Get the saga of an order, with its log",
            description =
                    """
                    The messages of the log follow `docs/asyncapi.yaml`. After 90 days, the log has
                    only the entries of the timeline.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/{orderId}")
    SagaView find(@PathVariable UUID orderId) {
        return view(new OrderId(orderId));
    }

    /// What an action would do now.
    @Operation(
            summary = "See what an action would do to a saga",
            description =
                    """
                    Nothing changes. The answer has the state after `RETRY`, `CANCEL`, `PAUSE` or
                    `RESUME`, the messages that the action `sends`, and the steps that it
                    `undoesThen`.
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

    @Operation(
            summary = "Cancel an order at its saga",
            description =
                    """
                    The customer gets `message`. `GET /api/sagas/{orderId}/preview` shows the effect
                    beforehand. `WRONG_STATUS` has the saga's `state`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{orderId}/cancel")
    @ApiResponse(responseCode = "202", useReturnTypeSchema = true)
    ResponseEntity<SagaView> cancel(
            Caller caller, @PathVariable UUID orderId, @Valid @RequestBody Reason reason) {
        return handle(caller, orderId, OperatorAction.CANCEL, reason.reason(), reason.message());
    }

    @Operation(
            summary = "Send the pending command of a saga again",
            description =
                    """
                    `GET /api/sagas/{orderId}/preview` shows the effect beforehand. `WRONG_STATUS`
                    has the saga's `state`.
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

    @Operation(
            summary = "Pause a saga",
            description =
                    """
                    `GET /api/sagas/{orderId}/preview` shows the effect beforehand. `WRONG_STATUS`
                    has the saga's `state`.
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

    @Operation(
            summary = "Resume a saga",
            description =
                    """
                    `GET /api/sagas/{orderId}/preview` shows the effect beforehand. `WRONG_STATUS`
                    has the saga's `state`.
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
        var reduced = queries.reductions(List.of(orderId)).get(orderId);
        return SagaView.of(entry, reduced, reasons.get(orderId), queries.log(orderId));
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

    /// @param reason for colleagues, in the saga's log
    /// @param message for the customer, on the order's page and in the mail
    record Reason(
            @NotBlank @Size(max = 500) String reason, @Nullable @Size(max = 500) String message)
            implements StrictBody {}

    record Note(@Nullable @Size(max = 500) String reason) {}
}
