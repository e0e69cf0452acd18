package com.winemall.order.sales.wish;

import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.order.shop.Holidays;
import com.winemall.order.sales.EventCache;
import com.winemall.order.sales.allocation.AllocationRequests;
import com.winemall.order.sales.web.EventProblem;
import com.winemall.order.sales.wish.GrantWishHandler.Outcome;
import com.winemall.order.orders.OrderWatchers;
import com.winemall.starter.FreshIds;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Customers of a sale event wish for more units, and staff grant those that [WishRound] has left
/// open.
@RestController
@RequestMapping("/api/events/{id}/wishes")
class WishController {

    private static final Duration DECISION_TIMEOUT = Duration.ofSeconds(5);

    private final Wishes wishes;
    private final GrantWishHandler granting;
    private final OrderWatchers watchers;
    private final EventCache cache;
    private final FreshIds ids;
    private final Clock clock;
    private final AllocationRequests allocations;
    private final Holidays closures;

    WishController(
            Wishes wishes,
            GrantWishHandler granting,
            OrderWatchers watchers,
            EventCache cache,
            FreshIds ids,
            Clock clock,
            AllocationRequests allocations,
            Holidays closures) {
        this.closures = closures;
        this.wishes = wishes;
        this.granting = granting;
        this.watchers = watchers;
        this.cache = cache;
        this.ids = ids;
        this.clock = clock;
        this.allocations = allocations;
    }

    @Operation(summary = "Get the customer's wish")
    @GetMapping("/me")
    OwnWish mine(Caller caller, @PathVariable UUID id) {
        if (allocations.exists(id)) {
            var wish = allocations.wishOf(id, caller);
            return new OwnWish(wish.quantity(), wish.granted(), wish.orderId());
        }
        return wishes.find(known(id), caller.id()).map(OwnWish::of).orElse(OwnWish.NONE);
    }

    @Operation(summary = "Wish for more bottles")
    @PutMapping("/me")
    OwnWish wish(Caller caller, @PathVariable UUID id, @Valid @RequestBody NewWish body) {
        closures.requireOpen();
        if (allocations.exists(id)) {
            allocations.wish(id, caller, body.quantity());
            return new OwnWish(body.quantity(), null, null);
        }
        var event = known(id);
        if (!wishes.canWish(event, caller.id())) {
            throw new ProblemException(
                    EventProblem.ENTRY_NOT_FOUND,
                    "Only customers who have an order of the event can wish for more");
        }
        int quantity = body.quantity();
        var wish = new Wish(ids.next(), event, caller.id(), quantity, clock.instant(), null, null);
        if (!wishes.put(wish)) {
            throw new ProblemException(
                    EventProblem.WISH_GRANTED, "An event has one wish per customer");
        }
        return OwnWish.of(wish);
    }

    @Operation(summary = "Withdraw the customer's wish")
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void withdraw(Caller caller, @PathVariable UUID id) {
        if (allocations.exists(id)) {
            allocations.wish(id, caller, 0);
            return;
        }
        var event = known(id);
        wishes.remove(event, caller.id());
        if (wishes.find(event, caller.id()).isPresent()) {
            throw new ProblemException(EventProblem.WISH_GRANTED, "Cancel the order instead");
        }
    }

    @Operation(summary = "List the wishes for more bottles of a sale event")
    @GetMapping
    PageOf<Wish> all(@PathVariable UUID id, @Valid Paging paging) {
        var event = known(id);
        var page = wishes.page(event, paging.after(), paging.offset(), paging.size());
        return PageOf.of(page, paging, () -> wishes.count(event));
    }

    /// Waits a few seconds for the saga, so that staff learn whether the units were still there.
    @Operation(summary = "Grant a wish")
    @PostMapping("/{wishId}/grant")
    Wish grant(@PathVariable UUID id, @PathVariable UUID wishId, @Valid @RequestBody NewWish body) {
        closures.requireOpen();
        var orderId = new OrderId(ids.next());
        try (var watch = watchers.watch(orderId)) {
            return switch (granting.handle(known(id), wishId, body.quantity(), orderId)) {
                case Outcome.Granted(var wish, var order) -> {
                    if (watch.await(DECISION_TIMEOUT, order).status().isEnded()) {
                        throw new ProblemException(
                                EventProblem.NOT_ENOUGH_STOCK,
                                "The units are sold, or kept for the queue");
                    }
                    yield wish;
                }
                case Outcome.NotFound _ ->
                        throw new ProblemException(
                                EventProblem.WISH_NOT_FOUND,
                                "The customer may have withdrawn the wish or left");
                case Outcome.GrantedBefore(var before) ->
                        throw new ProblemException(
                                EventProblem.WISH_GRANTED,
                                "The wish has the order " + before,
                                Map.of("orderId", before));
                case Outcome.TooMany(var wished) ->
                        throw ProblemException.invalid("quantity", "must be at most " + wished);
                case Outcome.NotClosed _ ->
                        throw new ProblemException(
                                EventProblem.EVENT_NOT_CLOSED,
                                "Wishes are granted from what the event has left");
                case Outcome.CalledOff _ ->
                        throw new ProblemException(
                                EventProblem.WRONG_STATUS, "The event was called off");
                case Outcome.TooManyUnpaid _ ->
                        throw new ProblemException(
                                EventProblem.CUSTOMER_OWES_PAYMENTS,
                                "The customer has to pay or cancel another order first");
            };
        }
    }

    private EventId known(UUID id) {
        var event = new EventId(id);
        return cache.find(event).orElseThrow(() -> EventProblem.notFound(id)).id();
    }

    /// Units that a customer wishes for, or that staff grant.
    record NewWish(@NotNull @Min(1) @Max(999) Integer quantity) {}

    /// @param quantity 0 without a wish
    record OwnWish(int quantity, @Nullable Integer granted, @Nullable OrderId orderId) {

        static final OwnWish NONE = new OwnWish(0, null, null);

        static OwnWish of(Wish wish) {
            return new OwnWish(wish.quantity(), wish.granted(), wish.orderId());
        }
    }
}
