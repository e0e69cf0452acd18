package com.winemall.order.sales.web;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.batches.BatchedEntry;
import com.winemall.firstcome.batches.EntryApi;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.BacklogEntry;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.sales.StaffDecisionRepository;
import com.winemall.order.sales.core.sale.Eligibility;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.entry.EnterReleaseHandler;
import com.winemall.order.sales.entry.EnterSale;
import com.winemall.order.sales.web.EntryController.NewEntry;
import com.winemall.order.sales.web.EntryController.NewEntryItem;
import com.winemall.order.shop.DataLossGate;
import com.winemall.order.shop.HolidayCache;
import com.winemall.order.shop.ShopOpenGate;
import com.winemall.starter.security.age.AgeCheck;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Validates and handles all entries to sales.
@Component
class SaleEntryHandler implements EntryApi<EnterSale> {

    private static final Decision SOLD_OUT = new Decision.SoldOut(EntryResponseMapper.soldOut());

    private final BallotActionHandler ballots;
    private final AllocationActionHandler allocations;
    private final JsonMapper json;
    private final EnterReleaseHandler enterHandler;
    private final SaleFinder saleFinder;
    private final HolidayCache holidays;
    private final DataLossGate dataLossGate;
    private final ShopOpenGate shopOpenGate;
    private final EntryResponseMapper responseMapper;
    private final AgeCheck age;
    private final StaffDecisionRepository decisions;

    SaleEntryHandler(
            BallotActionHandler ballots,
            AllocationActionHandler allocations,
            JsonMapper json,
            EnterReleaseHandler enterHandler,
            SaleFinder saleFinder,
            HolidayCache holidays,
            DataLossGate dataLossGate,
            ShopOpenGate shopOpenGate,
            EntryResponseMapper responseMapper,
            AgeCheck age,
            StaffDecisionRepository decisions) {
        this.ballots = ballots;
        this.allocations = allocations;
        this.json = json;
        this.enterHandler = enterHandler;
        this.saleFinder = saleFinder;
        this.holidays = holidays;
        this.dataLossGate = dataLossGate;
        this.shopOpenGate = shopOpenGate;
        this.responseMapper = responseMapper;
        this.age = age;
        this.decisions = decisions;
    }

    @Override
    public String path(String poolId) {
        return "/api/sales/" + poolId + "/entries";
    }

    @Override
    public EnterSale check(UUID poolId, Caller caller, BatchedEntry entry) {
        return check(
                poolId, caller, read(entry.body()), entry.key(), entry.ticket(), entry.arrivedAt());
    }

    private @Nullable NewEntry read(byte @Nullable [] body) {
        try {
            return body == null || body.length == 0 ? null : json.readValue(body, NewEntry.class);
        } catch (JacksonException e) {
            throw ProblemException.unreadable(e);
        }
    }

    /// Needs no database for a customer while the sale is cached.
    ///
    /// @param arrivedAt when the entry arrived at the gateway; null for now
    /// @throws ProblemException if the entry is invalid, or the customer may not enter any sale now
    EnterSale check(
            UUID saleId,
            Caller caller,
            @Nullable NewEntry body,
            @Nullable String key,
            @Nullable String ticket,
            @Nullable Instant arrivedAt) {
        var items = body == null ? null : body.items();
        var ofFirst = body == null ? null : body.quantity();
        if (items != null && ofFirst != null) {
            throw ProblemException.invalid("quantity", "must be absent if there are items");
        }
        int quantity = Objects.requireNonNullElse(ofFirst, 1);
        if (quantity < 1) {
            throw ProblemException.invalid("quantity", "must be greater than or equal to 1");
        }
        age.requireForOrdering(caller);
        caller.requireConfirmedEmail();
        shopOpenGate.requireOpenFor(caller);
        holidays.requireOpen();
        dataLossGate.requireNoDataLoss();
        var offer = saleFinder.offer(saleId);
        if (caller.staffAccount() && offer.first().isBallot()) {
            throw new ProblemException(
                    OrderProblem.CONFLICT_OF_INTEREST, "Staff cannot enter a ballot");
        }
        if (caller.staffAccount()
                && offer.first().isRelease()
                && decisions.hasDecided(offer.id(), caller.id())) {
            throw new ProblemException(
                    OrderProblem.CONFLICT_OF_INTEREST,
                    "You have decided about this sale as a member of staff, so you cannot enter it");
        }
        return new EnterSale(
                offer,
                caller.id(),
                new Eligibility(caller.grade(), caller.groups()),
                caller.period(),
                caller.confirmedAt(),
                caller.mailboxHash(),
                items == null ? Map.of(offer.id(), quantity) : quantities(offer, items),
                body != null && Boolean.TRUE.equals(body.acceptsFewer()),
                key,
                ticket,
                arrivedAt);
    }

    private static Map<SaleId, Integer> quantities(
            Offer offer, List<@Nullable NewEntryItem> items) {
        Map<SaleId, Integer> quantities = new HashMap<>();
        for (int i = 0; i < items.size(); i++) {
            var requested = items.get(i);
            var item = requested == null ? null : offer.item(requested.productId()).orElse(null);
            if (requested == null || item == null) {
                throw invalidItem(i, "productId", "must be a wine of the sale");
            }
            var units = requested.quantity();
            if (units == null || units < 0 || units > SalePlan.PER_CUSTOMER_MAX) {
                throw invalidItem(i, "quantity", "must be from 0 to " + SalePlan.PER_CUSTOMER_MAX);
            }
            if (quantities.put(item.id(), units) != null) {
                throw invalidItem(i, "productId", "must not be in an earlier item");
            }
        }
        quantities.values().removeIf(units -> units == 0);
        if (quantities.isEmpty()) {
            throw ProblemException.invalid("items", "must request at least one unit");
        }
        return quantities;
    }

    private static ProblemException invalidItem(int index, String field, String message) {
        return ProblemException.invalid("items[" + index + "]." + field, message);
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
                                        completedFuture(new Decision.Rejection(ineligible()))))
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

    static ProblemException ineligible() {
        return new ProblemException(
                SaleProblem.INELIGIBLE,
                "You are not eligible for this sale, or another account of yours is");
    }
}
