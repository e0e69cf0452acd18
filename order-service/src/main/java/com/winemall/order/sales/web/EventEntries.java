package com.winemall.order.sales.web;

import com.winemall.contracts.EventId;
import com.winemall.firstcome.Attempt;
import com.winemall.firstcome.BatchedEntry;
import com.winemall.firstcome.EntryApi;
import com.winemall.order.shop.Holidays;
import com.winemall.order.sales.EnterEvent;
import com.winemall.order.sales.EnterEventHandler;
import com.winemall.order.sales.EventCache;
import com.winemall.starter.web.AgeCheck;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// The checks of an entry to a sale event, whether it arrives alone or in a batch.
@Component
class EventEntries implements EntryApi<EnterEvent> {

    private final EnterEventHandler entering;
    private final EventCache cache;
    private final Holidays closures;
    private final EntryAnswers answers;
    private final AgeCheck age;

    EventEntries(
            EnterEventHandler entering,
            EventCache cache,
            Holidays closures,
            EntryAnswers answers,
            AgeCheck age) {
        this.entering = entering;
        this.cache = cache;
        this.closures = closures;
        this.answers = answers;
        this.age = age;
    }

    @Override
    public String path(UUID poolId) {
        return "/api/events/" + poolId + "/entries";
    }

    @Override
    public Optional<EnterEvent> check(Caller caller, BatchedEntry entry) {
        return check(
                caller,
                entry.poolId(),
                entry.quantity(),
                entry.key(),
                entry.ticket(),
                entry.arrivedAt());
    }

    /// Needs no database while the event is cached.
    ///
    /// @param arrivedAt at the gateway; null for now
    /// @return empty if there is no release with this id, which may be that of an allocation
    /// @throws ProblemException if the customer may not enter any sale event now
    Optional<EnterEvent> check(
            Caller caller,
            UUID id,
            int quantity,
            @Nullable String key,
            @Nullable String ticket,
            @Nullable Instant arrivedAt) {
        age.requireForOrdering(caller);
        caller.requireConfirmedEmail();
        closures.requireOpen();
        return cache.find(new EventId(id))
                .map(event ->
                        new EnterEvent(
                                event,
                                caller.id(),
                                caller.grade(),
                                caller.period(),
                                caller.confirmedAt(),
                                quantity,
                                key,
                                ticket,
                                arrivedAt));
    }

    /// Waits until the entry is decided.
    ///
    /// @throws ProblemException if it is refused
    ResponseEntity<EntryView> enter(EnterEvent entry) {
        var result = entering.handle(entry).orElseThrow(EventEntries::ineligible);
        return answers.of(entry.event(), result, entry.grade());
    }

    @Override
    public List<Decision> decide(UUID poolId, List<EnterEvent> entries) {
        var attempts = entering.handleAll(new EventId(poolId), entries).iterator();
        return entries.stream()
                .map(entry -> decision(entry, attempts.next().orElse(null)))
                .toList();
    }

    /// @param attempt null if the customer is not eligible
    private Decision decision(EnterEvent entry, @Nullable Attempt attempt) {
        return switch (attempt) {
            case null ->
                    new Decision.Answer(() -> {
                        throw ineligible();
                    });
            case Attempt.Again(var after, var keepsPlace) -> new Decision.Again(after, keepsPlace);
            case Attempt.Decided(var result) ->
                    new Decision.Answer(() -> answers.of(entry.event(), result, entry.grade()));
        };
    }

    private static ProblemException ineligible() {
        return new ProblemException(
                EventProblem.INELIGIBLE,
                "You are not eligible for this event, or another account of yours is");
    }
}
