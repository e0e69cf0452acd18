package com.winemall.order.sales.web;

import com.winemall.contracts.EventId;
import com.winemall.firstcome.AdmissionResult;
import com.winemall.firstcome.AdmissionService;
import com.winemall.firstcome.AdmissionStatus;
import com.winemall.order.sales.EventCache;
import com.winemall.order.sales.SaleEvent;
import com.winemall.order.sales.allocation.AllocationRequests;
import com.winemall.starter.idempotency.Idempotency;
import com.winemall.starter.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import java.net.URI;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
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

/// Entries one at a time. Those of a crowd come together, to [EntryBatchController].
@RestController
@RequestMapping("/api/events/{id}/entries")
class EntryController {

    private final EventEntries entries;
    private final EventCache cache;
    private final AdmissionService admissions;
    private final EntryAnswers answers;
    private final Idempotency idempotency;
    private final AllocationRequests allocations;

    EntryController(
            EventEntries entries,
            EventCache cache,
            AdmissionService admissions,
            EntryAnswers answers,
            Idempotency idempotency,
            AllocationRequests allocations) {
        this.entries = entries;
        this.cache = cache;
        this.admissions = admissions;
        this.answers = answers;
        this.idempotency = idempotency;
        this.allocations = allocations;
    }

    @Operation(summary = "Enter a sale event")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(responseCode = "201", description = "ADMITTED", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "202",
            description = "WAITING, QUEUED or IN_LOTTERY",
            useReturnTypeSchema = true)
    ResponseEntity<EntryView> enter(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestHeader(name = "Queue-Ticket", required = false) @Nullable String ticket,
            @Valid @RequestBody(required = false) @Nullable NewEntry body) {
        var idempotencyKey = idempotency.keyOf(caller, request);
        var key = idempotencyKey == null ? null : idempotencyKey.value();
        int quantity = body == null ? 1 : Objects.requireNonNullElse(body.quantity(), 1);
        var entry = entries.check(caller, id, quantity, key, ticket, null);
        if (entry.isPresent()) {
            return entries.enter(entry.get());
        }
        if (!allocations.exists(id)) {
            throw EventProblem.notFound(id);
        }
        var draw = allocations.take(id, caller, quantity, key);
        return ResponseEntity.created(URI.create("/api/orders/" + draw.orderId()))
                .body(EntryView.of(draw));
    }

    /// Leaves the queue, the waiting room or the lottery, or declines the share of an allocation.
    @Operation(summary = "Leave the queue, the waiting room or the lottery of a sale event")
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
            case NOT_READY -> throw EntryAnswers.notReady();
        }
    }

    /// Asks the cache first: an entry to a release needs no database.
    private boolean isAllocation(UUID id) {
        return cache.find(new EventId(id)).isEmpty() && allocations.exists(id);
    }

    private SaleEvent find(UUID id) {
        return cache.find(new EventId(id)).orElseThrow(() -> EventProblem.notFound(id));
    }

    @Operation(summary = "Get the customer's entry in a sale event")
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
            case AdmissionResult.Admitted(var admission, _) -> answers.admitted(admission);

            case AdmissionResult.Waiting(var position, _) -> EntryView.waiting(position);
            case AdmissionResult.InWaitingRoom(var position, var ticket, var wait) ->
                    EntryView.queued(position, ticket, wait);
            case AdmissionResult.InLottery(var drawAt) -> EntryView.inLottery(drawAt);
            case AdmissionStatus.NotEntered _ ->
                    throw new ProblemException(
                            EventProblem.ENTRY_NOT_FOUND,
                            "Your entry does not exist, or has ended");
            case AdmissionResult.NotReady _ -> throw EntryAnswers.notReady();
        };
    }

    /// @param quantity 1 if absent
    record NewEntry(@Nullable @Min(1) Integer quantity) {}
}
