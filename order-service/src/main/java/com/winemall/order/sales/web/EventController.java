package com.winemall.order.sales.web;

import com.winemall.contracts.EventId;
import com.winemall.order.sales.DeleteEventHandler;
import com.winemall.order.sales.EventCache;
import com.winemall.order.sales.EventPlan;
import com.winemall.order.sales.RunEventHandler;
import com.winemall.order.sales.RunEventHandler.Outcome;
import com.winemall.order.sales.SaleEvent;
import com.winemall.order.sales.SaleEvents;
import com.winemall.starter.idempotency.Idempotency;
import com.winemall.starter.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.net.URI;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/events")
class EventController {

    private static final String LOCATION = "/api/events/";

    private final SaleEvents events;
    private final EventCache cache;
    private final EventViews views;
    private final RunEventHandler running;
    private final DeleteEventHandler deleting;
    private final Idempotency idempotency;
    private final Clock clock;
    private final AllocationEvents allocations;

    EventController(
            SaleEvents events,
            EventCache cache,
            EventViews views,
            RunEventHandler running,
            DeleteEventHandler deleting,
            Idempotency idempotency,
            Clock clock,
            AllocationEvents allocations) {
        this.events = events;
        this.cache = cache;
        this.views = views;
        this.running = running;
        this.deleting = deleting;
        this.idempotency = idempotency;
        this.clock = clock;
        this.allocations = allocations;
    }

    /// Waits a moment, so that the units are set aside when it answers.
    @Operation(summary = "Plan a release or an allocation")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = EventView.class)))
    ResponseEntity<?> create(
            Caller caller, HttpServletRequest request, @Valid @RequestBody NewEvent body) {
        NewEvent.requireValid(body.plan(), clock.instant());
        if (body.kind() == EventKind.ALLOCATION) {
            var answer = idempotency.once(caller, request, body, () -> allocations.create(body));
            return answer.getBody() instanceof EventView planned
                    ? allocations.awaitUnits(planned.id())
                    : answer;
        }
        if (body.leftover() != null) {
            throw ProblemException.invalid("leftover", "is for the kind ALLOCATION");
        }
        var answer =
                idempotency.once(
                        caller, request, body, () -> created(running.schedule(body.plan())));
        // Also for a repeated request, whose stored answer is from before the wait.
        var location = Objects.requireNonNull(answer.getHeaders().getLocation()).getPath();
        var event =
                running.awaitEarmark(
                        new EventId(UUID.fromString(location.substring(LOCATION.length()))));
        return event.missing() > 0 ? created(event) : answer;
    }

    private ResponseEntity<EventView> created(SaleEvent event) {
        return ResponseEntity.created(URI.create(LOCATION + event.id())).body(views.of(event));
    }

    @Operation(summary = "List the releases")
    @SecurityRequirements
    @GetMapping
    PageOf<EventView> list(@Valid Paging paging) {
        var content = views.of(events.page(paging.after(), paging.offset(), paging.size()));
        return PageOf.of(content, paging, events::count);
    }

    @Operation(summary = "Get a sale event")
    @SecurityRequirements
    @GetMapping("/{id}")
    EventView one(@PathVariable UUID id) {
        return cache.find(new EventId(id)).map(views::of).orElseGet(() -> allocations.one(id));
    }

    @Operation(summary = "Change a sale event")
    @PatchMapping("/{id}")
    EventView change(@PathVariable UUID id, @Valid @RequestBody EventChange body) {
        UnaryOperator<EventPlan> change =
                plan -> NewEvent.requireValid(body.applyTo(plan), clock.instant());
        return allocations.has(id)
                ? allocations.change(id, change)
                : view(id, running.change(new EventId(id), change));
    }

    @Operation(summary = "Delete a sale event that no customer took part in")
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(Caller caller, @PathVariable UUID id) {
        if (allocations.has(id)) {
            allocations.delete(id, caller);
            return;
        }
        switch (deleting.handle(new EventId(id))) {
            case DELETED -> {}
            case UNKNOWN_EVENT -> throw EventProblem.notFound(id);
            case HAS_CUSTOMERS ->
                    throw new ProblemException(
                            EventProblem.EVENT_HAS_CUSTOMERS, "Close it or call it off instead");
            case OPEN ->
                    throw new ProblemException(
                            EventProblem.EVENT_STILL_OPEN, "Close it, and try again in a moment");
            case HEIR ->
                    throw new ProblemException(
                            EventProblem.EVENT_IS_HEIR,
                            "Choose another leftover for the allocation first");
        }
    }

    /// Waits a few seconds for product-service's answer.
    @Operation(summary = "Open a sale event now")
    @PostMapping("/{id}/open")
    EventView open(@PathVariable UUID id) {
        return allocations.has(id) ? allocations.open(id) : view(id, running.open(new EventId(id)));
    }

    @Operation(summary = "Close a sale event")
    @PostMapping("/{id}/close")
    EventView close(@PathVariable UUID id) {
        return allocations.has(id)
                ? allocations.close(id)
                : view(id, running.close(new EventId(id)));
    }

    @Operation(summary = "Pause a release")
    @PostMapping("/{id}/pause")
    EventView pause(@PathVariable UUID id) {
        return view(id, running.pause(new EventId(id)));
    }

    @Operation(summary = "Resume a release")
    @PostMapping("/{id}/resume")
    EventView resume(@PathVariable UUID id) {
        return view(id, running.resume(new EventId(id)));
    }

    private EventView view(UUID id, Optional<Outcome> result) {
        return switch (result.orElseThrow(() -> EventProblem.notFound(id))) {
            case Outcome.Done(var event) -> views.of(event);
            case Outcome.WrongStatus(var event) -> {
                var status = views.of(event).status();
                throw new ProblemException(
                        EventProblem.WRONG_STATUS,
                        "The event is " + status,
                        Map.of("eventStatus", status));
            }
            case Outcome.NotEnoughStock(_, var available) ->
                    throw new ProblemException(
                            EventProblem.NOT_ENOUGH_STOCK,
                            "The event can have %d units in all".formatted(available),
                            Map.of("available", available));
            case Outcome.NoAnswer _ ->
                    throw new ProblemException(
                            CommonProblem.SERVICE_UNAVAILABLE,
                            "product-service has not answered yet; the event gets its units when it does");
        };
    }
}
