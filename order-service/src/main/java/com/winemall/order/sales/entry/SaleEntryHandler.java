package com.winemall.order.sales.entry;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.batches.BatchedEntry;
import com.winemall.firstcome.batches.EntryApi;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.BacklogEntry;
import com.winemall.order.sales.allocation.AllocationActionHandler;
import com.winemall.order.sales.ballot.BallotActionHandler;
import com.winemall.order.sales.release.EnterReleaseHandler;
import com.winemall.order.sales.release.EntryResponseMapper;
import com.winemall.order.sales.web.EnterSale;
import com.winemall.order.sales.web.NewEntry;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Passes each batch of entries to the handler of its sale's kind.
@Component
class SaleEntryHandler implements EntryApi<EnterSale> {

    private static final Decision SOLD_OUT = new Decision.SoldOut(EntryResponseMapper.soldOut());

    private final EntryValidator validator;
    private final EnterReleaseHandler enterHandler;
    private final EntryResponseMapper responseMapper;
    private final AllocationActionHandler allocations;
    private final BallotActionHandler ballots;
    private final JsonMapper json;

    SaleEntryHandler(
            EntryValidator validator,
            EnterReleaseHandler enterHandler,
            EntryResponseMapper responseMapper,
            AllocationActionHandler allocations,
            BallotActionHandler ballots,
            JsonMapper json) {
        this.validator = validator;
        this.enterHandler = enterHandler;
        this.responseMapper = responseMapper;
        this.allocations = allocations;
        this.ballots = ballots;
        this.json = json;
    }

    @Override
    public String path(String poolId) {
        return "/api/sales/" + poolId + "/entries";
    }

    @Override
    public EnterSale check(UUID poolId, Caller caller, BatchedEntry entry) {
        return validator.check(
                poolId, caller, read(entry.body()), entry.key(), entry.ticket(), entry.arrivedAt());
    }

    private @Nullable NewEntry read(byte @Nullable [] body) {
        try {
            return body == null || body.length == 0 ? null : json.readValue(body, NewEntry.class);
        } catch (JacksonException e) {
            throw ProblemException.unreadable(e);
        }
    }

    @Override
    public List<CompletableFuture<Decision>> decide(UUID poolId, List<EnterSale> entries) {
        return switch (entries.getFirst().sale().kind()) {
            case RELEASE -> enterRelease(poolId, entries);
            case ALLOCATION -> Decision.completed(allocations.enter(entries));
            case BALLOT -> Decision.completed(ballots.enter(entries));
        };
    }

    /// The order of arrival matters only in a release. Entries to the other kinds can wait for a
    /// lock in PostgreSQL, and must not block a release's entries meanwhile.
    @Override
    public boolean isFirstCome(EnterSale entry) {
        return entry.sale().isRelease();
    }

    /// Until the last tier has opened, the response depends on each customer's tier.
    @Override
    public boolean rejectsInBulk(EnterSale entry) {
        var plan = entry.sale().plan();
        var arrivedAt = entry.arrivedAt();
        return entry.sale().isRelease()
                && !plan.hasWaitlist()
                && (plan.tiers().isEmpty()
                        || (arrivedAt != null
                                && arrivedAt.isAfter(plan.tiers().getLast().opensAt())));
    }

    @Override
    public BitSet rejectBacklog(UUID poolId, List<BacklogEntry> backlog) {
        return enterHandler.rejectIfSoldOut(new SaleId(poolId), backlog);
    }

    private List<CompletableFuture<Decision>> enterRelease(UUID poolId, List<EnterSale> entries) {
        var attempts = enterHandler.handleAll(new SaleId(poolId), entries).iterator();
        return entries.stream()
                .map(entry ->
                        attempts.next()
                                .map(attempt -> attempt.thenApply(it -> decision(entry, it)))
                                .orElseGet(() ->
                                        completedFuture(
                                                new Decision.Rejection(SaleProblem.ineligible()))))
                .toList();
    }

    private Decision decision(EnterSale entry, AdmissionAttempt attempt) {
        return switch (attempt) {
            case AdmissionAttempt.Retry(var after, var waitsFor) ->
                    new Decision.Retry(after, waitsFor);
            case AdmissionAttempt.Decided(AdmissionResult.SoldOut _) -> SOLD_OUT;
            case AdmissionAttempt.Decided(var result) ->
                    new Decision.Response(
                            () -> responseMapper.of(entry.offer(), result, entry.eligibility()));
        };
    }
}
