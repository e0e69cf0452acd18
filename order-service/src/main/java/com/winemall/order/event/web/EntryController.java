package com.winemall.order.event.web;

import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.firstcome.Admission;
import com.winemall.firstcome.AdmissionReceipts;
import com.winemall.firstcome.AdmissionResult;
import com.winemall.firstcome.AdmissionService;
import com.winemall.firstcome.AdmissionStatus;
import com.winemall.order.closure.Closures;
import com.winemall.order.event.EnterEvent;
import com.winemall.order.event.EnterEventHandler;
import com.winemall.order.event.EventCache;
import com.winemall.order.event.SaleEvent;
import com.winemall.order.event.allocation.AllocationRequests;
import com.winemall.starter.idempotency.Idempotency;
import com.winemall.starter.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Grade;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/events/{id}/entries")
class EntryController {

    private static final String TRY_AGAIN = "Please try again in a moment";

    private final EnterEventHandler entering;
    private final EventCache cache;
    private final AdmissionService admissions;
    private final AdmissionReceipts receipts;
    private final Idempotency idempotency;
    private final AllocationRequests allocations;
    private final Closures closures;

    EntryController(
            EnterEventHandler entering,
            EventCache cache,
            AdmissionService admissions,
            AdmissionReceipts receipts,
            Idempotency idempotency,
            AllocationRequests allocations,
            Closures closures) {
        this.closures = closures;
        this.entering = entering;
        this.cache = cache;
        this.admissions = admissions;
        this.receipts = receipts;
        this.idempotency = idempotency;
        this.allocations = allocations;
    }

    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(responseCode = "201", description = "ADMITTED", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "202",
            description = "WAITING or QUEUED",
            useReturnTypeSchema = true)
    ResponseEntity<EntryView> enter(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestHeader(name = "Queue-Ticket", required = false) @Nullable String ticket,
            @Valid @RequestBody(required = false) @Nullable NewEntry body) {
        caller.requireConfirmedEmail();
        closures.requireOpen();
        var key = idempotency.keyOf(caller, request);
        int quantity = body == null ? 1 : Objects.requireNonNullElse(body.quantity(), 1);
        if (isAllocation(id)) {
            var draw = allocations.take(id, caller, quantity, key == null ? null : key.value());
            return ResponseEntity.created(URI.create("/api/orders/" + draw.orderId()))
                    .body(EntryView.of(draw));
        }
        var event = find(id);
        var entry =
                new EnterEvent(
                        event,
                        caller.id(),
                        caller.grade(),
                        caller.period(),
                        quantity,
                        key == null ? null : key.value(),
                        ticket);
        return entering.handle(entry)
                .map(answer -> answer(event, answer, caller.grade()))
                .orElseThrow(() ->
                        new ProblemException(
                                EventProblem.INELIGIBLE,
                                "You are not eligible for this event, or another account of yours"
                                        + " is"));
    }

    private ResponseEntity<EntryView> answer(SaleEvent event, AdmissionResult answer, Grade grade) {
        return switch (answer) {
            case AdmissionResult.Admitted(var admission, _) ->
                    ResponseEntity.created(URI.create("/api/orders/" + admission.reference()))
                            .body(admitted(admission));
            case AdmissionResult.Waiting(var position, _) ->
                    ResponseEntity.accepted().body(EntryView.waiting(position));
            case AdmissionResult.InWaitingRoom(var position, var ticket, var wait) -> {
                var view = EntryView.queued(position, ticket, wait);
                yield ResponseEntity.accepted()
                        .header(HttpHeaders.RETRY_AFTER, String.valueOf(view.retryAfter()))
                        .body(view);
            }
            case AdmissionResult.AlreadyIn(var admission) ->
                    throw new ProblemException(
                            EventProblem.ALREADY_ENTERED,
                            "The limit is %d per customer"
                                    .formatted(event.waves().perCustomer(grade)),
                            Map.of("orderId", admission.reference()));
            case AdmissionResult.SoldOut _ ->
                    throw new ProblemException(
                            EventProblem.SOLD_OUT,
                            "Unpaid units become available again; try again later");
            case AdmissionResult.NotOpen _ -> {
                var opensAt = event.waves().opensTo(grade);
                throw new ProblemException(
                        EventProblem.EVENT_NOT_OPEN,
                        "The event opens to you at " + opensAt,
                        Map.of("startsAt", opensAt));
            }
            case AdmissionResult.Paused _ ->
                    throw new ProblemException(
                            EventProblem.EVENT_NOT_OPEN, "The event is paused; try again later");
            case AdmissionResult.Closed _ ->
                    throw new ProblemException(
                            EventProblem.EVENT_CLOSED,
                            "The event ended at " + event.plan().endsAt());
            case AdmissionResult.TooMany(var perPerson) ->
                    throw ProblemException.invalid("quantity", "must be at most " + perPerson);
            case AdmissionResult.KeyReused _ ->
                    throw new ProblemException(
                            CommonProblem.IDEMPOTENCY_KEY_REUSED,
                            "Use a new key for another request");
            case AdmissionResult.UnknownTicket _ ->
                    throw new ProblemException(
                            EventProblem.INVALID_TICKET,
                            "Send the last ticket that you received, or none");
            case AdmissionResult.NotReady _, AdmissionResult.Refused _ ->
                    throw new ProblemException(CommonProblem.SERVICE_UNAVAILABLE, TRY_AGAIN);
        };
    }

    /// Leaves the queue or the waiting room, or declines the share of an allocation.
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void leave(Caller caller, @PathVariable UUID id) {
        if (isAllocation(id)) {
            allocations.decline(id, caller);
            return;
        }
        find(id);
        switch (admissions.leave(id, caller.id().value())) {
            case LEFT -> {}
            case NOT_IN_QUEUE ->
                    throw new ProblemException(
                            EventProblem.NOT_IN_QUEUE,
                            "If you were admitted in the meantime, cancel the order instead");
            case NOT_READY ->
                    throw new ProblemException(CommonProblem.SERVICE_UNAVAILABLE, TRY_AGAIN);
        }
    }

    /// Asks the cache first: an entry to a release needs no database.
    private boolean isAllocation(UUID id) {
        return cache.find(new EventId(id)).isEmpty() && allocations.exists(id);
    }

    private SaleEvent find(UUID id) {
        return cache.find(new EventId(id)).orElseThrow(() -> EventProblem.notFound(id));
    }

    @GetMapping("/me")
    EntryView mine(Caller caller, @PathVariable UUID id) {
        if (isAllocation(id)) {
            return allocations
                    .lastOrder(id, caller)
                    .map(EntryView::of)
                    .orElseThrow(() ->
                            new ProblemException(
                                    EventProblem.ENTRY_NOT_FOUND,
                                    "You have no order of this allocation"));
        }
        find(id);
        return switch (admissions.status(id, caller.id().value())) {
            case AdmissionResult.Admitted(var admission, _) -> admitted(admission);

            case AdmissionResult.Waiting(var position, _) -> EntryView.waiting(position);
            case AdmissionResult.InWaitingRoom(var position, var ticket, var wait) ->
                    EntryView.queued(position, ticket, wait);
            case AdmissionStatus.NotEntered _ ->
                    throw new ProblemException(
                            EventProblem.ENTRY_NOT_FOUND,
                            "Your entry does not exist, or has ended");
            case AdmissionResult.NotReady _ ->
                    throw new ProblemException(CommonProblem.SERVICE_UNAVAILABLE, TRY_AGAIN);
        };
    }

    private EntryView admitted(Admission admission) {
        return EntryView.admitted(
                new OrderId(admission.reference()),
                Objects.requireNonNull(admission.number()),
                receipts.receipt(admission));
    }

    /// @param quantity 1 if absent
    record NewEntry(@Nullable @Min(1) Integer quantity) {}
}
