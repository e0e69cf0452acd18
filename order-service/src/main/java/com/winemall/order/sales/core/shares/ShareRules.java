package com.winemall.order.sales.core.shares;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides what one customer can do with a share of an allocation now, and changes nothing. These
/// checks guard the requests in [LockedShare], and produce the `actions` of the responses.
public final class ShareRules {

    private final Offer offer;
    private final Instant now;
    private final ToIntFunction<ProductId> packSizes;
    private final List<ItemShare> parts;

    /// @param balances the lookup for an item's shares and orders, which include this customer's
    /// @param packSizes the bottles in one unit of each wine
    public ShareRules(
            Offer offer,
            CustomerId customer,
            Function<Sale, AllocationBalances> balances,
            ToIntFunction<ProductId> packSizes,
            Instant now) {
        this.offer = offer;
        this.now = now;
        this.packSizes = packSizes;
        this.parts =
                offer.items().stream()
                        .map(it -> new ItemShare(it, customer, balances.apply(it), now))
                        .toList();
    }

    /// Returns empty if some order is possible. Otherwise it returns the rejection of an order for
    /// all that is left, or for one unit if nothing is.
    public Optional<SaleRejection> checkOrder() {
        var available = quantities(ItemShare::inAllotment);
        if (!available.isEmpty() && checkOrder(available).isEmpty()) {
            return Optional.empty();
        }
        var remaining = quantities(ItemShare::remaining);
        return checkOrder(remaining.isEmpty() ? Map.of(offer.id(), 1) : remaining);
    }

    private Map<SaleId, Integer> quantities(ToIntFunction<ItemShare> units) {
        return parts.stream()
                .filter(it -> units.applyAsInt(it) > 0)
                .collect(Collectors.toMap(it -> it.item().id(), units::applyAsInt));
    }

    /// @param quantities the non-zero quantities by item ID; never empty
    Optional<SaleRejection> checkOrder(Map<SaleId, Integer> quantities) {
        return checkOffered(parts)
                .or(this::checkFurtherOrder)
                .or(() -> checkQuantities(quantities))
                .or(() -> checkMinimum(quantities));
    }

    /// Only an order from the share counts. An unpaid order that was granted does not.
    private Optional<SaleRejection> checkFurtherOrder() {
        if (open().allMatch(it -> it.share().quantity() == 0)) {
            return Optional.of(new SaleRejection.NoShare());
        }
        boolean hasAll = open().allMatch(it -> it.remaining() == 0);
        return anyDraw(it ->
                        it.action() == Action.TAKEN
                                && (hasAll
                                        ? it.isLive()
                                        : it.state() == AllocationOrder.State.UNPAID))
                .map(it -> new SaleRejection.AlreadyOrdered(it.orderId()));
    }

    private Optional<SaleRejection> checkQuantities(Map<SaleId, Integer> quantities) {
        var requested = requested(quantities);
        for (var part : requested) {
            if (part.unitsIn(quantities) > part.remaining()) {
                return Optional.of(
                        new SaleRejection.MoreThanTheShare(
                                part.item().plan().productId(), part.remaining()));
            }
        }
        return requested.stream().anyMatch(it -> it.unitsIn(quantities) > it.inAllotment())
                ? Optional.of(new SaleRejection.UnitsNotReleased())
                : Optional.empty();
    }

    /// The minimum yields to a small share. It does not yield to the customer's earlier orders,
    /// which could be cancelled afterwards.
    private Optional<SaleRejection> checkMinimum(Map<SaleId, Integer> quantities) {
        int demanded = offer.first().plan().minimumBottles();
        if (demanded == 0) {
            return Optional.empty();
        }
        int least = Math.min(demanded, bottles(it -> it.share().quantity()));
        return bottles(it -> it.unitsIn(quantities)) < least
                ? Optional.of(new SaleRejection.FewerThanTheMinimum(least))
                : Optional.empty();
    }

    private int bottles(ToIntFunction<ItemShare> units) {
        return open().mapToInt(it ->
                        units.applyAsInt(it) * packSizes.applyAsInt(it.item().plan().productId()))
                .sum();
    }

    public Optional<SaleRejection> checkDecline() {
        return checkOffered(parts);
    }

    /// Returns whether the customer has declined every unit that is left to order.
    public boolean hasNothingToDecline() {
        return open().allMatch(it -> it.share().declined() || it.remaining() == 0);
    }

    public Optional<SaleRejection> checkRequest(SaleId item) {
        var part = partOf(item);
        return part.last(it -> it.action() == Action.GRANTED).isPresent()
                ? Optional.of(new SaleRejection.RequestGranted())
                : checkOffered(List.of(part));
    }

    /// A request can be withdrawn after the end, too, until a part of it is granted.
    public Optional<SaleRejection> checkRequestWithdrawal(SaleId item) {
        return checkRequest(item).filter(it -> !(it instanceof SaleRejection.Ended));
    }

    /// Returns whether the customer has a request for which the allocation may still have units.
    public boolean hasRequest(SaleId item) {
        var part = partOf(item);
        return part.wasOffered()
                && part.share().requested() > 0
                && part.item().status().hasUnits()
                && part.item().cancellation() == null;
    }

    /// Returns empty if at least one of these wines is on offer to the customer.
    Optional<SaleRejection> checkOffered(List<ItemShare> some) {
        if (some.stream().noneMatch(ItemShare::wasOffered)) {
            return Optional.of(offer.rejectionWithoutShare(now));
        }
        return some.stream().anyMatch(ItemShare::isOpen)
                ? Optional.empty()
                : Optional.of(
                        new SaleRejection.Ended(
                                SaleTimes.earlier(offer.first().plan().endsAt(), now)));
    }

    List<ItemShare> parts() {
        return parts;
    }

    Stream<ItemShare> open() {
        return parts.stream().filter(ItemShare::isOpen);
    }

    List<ItemShare> requested(Map<SaleId, Integer> quantities) {
        return parts.stream().filter(it -> it.unitsIn(quantities) > 0).toList();
    }

    Optional<AllocationOrder> anyDraw(Predicate<AllocationOrder> filter) {
        return parts.stream().flatMap(it -> it.last(filter).stream()).findFirst();
    }

    ItemShare partOf(SaleId item) {
        return parts.stream().filter(it -> it.item().id().equals(item)).findAny().orElseThrow();
    }
}
