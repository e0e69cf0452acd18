package com.winemall.order.sales.core.shares;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rules for one customer's share of an allocation, in the transaction that has locked this
/// share. The sale cannot change meanwhile, but other customers can take their shares: the list has
/// promised no unit twice, so no rule here depends on them.
public final class LockedShare {

    private final Offer offer;
    private final Instant now;
    private final List<Part> parts;

    LockedShare(
            Offer offer,
            CustomerId customer,
            Function<Sale, AllocationChanges> lists,
            Instant now) {
        this.offer = offer;
        this.now = now;
        this.parts =
                offer.items().stream().map(it -> new Part(it, customer, lists.apply(it))).toList();
    }

    /// Places one order for units of the share, or for none of them. The customer can take those
    /// again that the order releases.
    ///
    /// @param quantities the non-zero quantities by item ID; never empty
    /// @param key a retry with the same key gets the same order
    /// @return the draw of the order's first line
    public AllocationOrderResult take(Map<SaleId, Integer> quantities, @Nullable String key) {
        Predicate<AllocationOrder> hasKey = it -> key != null && key.equals(it.requestKey());
        var existing = anyDraw(hasKey);
        if (existing.isPresent()) {
            boolean isSame =
                    parts.stream()
                            .allMatch(it ->
                                    it.last(hasKey).map(AllocationOrder::ordered).orElse(0)
                                            == it.unitsIn(quantities));
            return isSame
                    ? new AllocationOrderResult.Placed(existing.get())
                    : new AllocationOrderResult.Rejected(new SaleRejection.KeyReused());
        }
        var requested = parts.stream().filter(it -> it.unitsIn(quantities) > 0).toList();
        var rejection =
                checkOffered(parts)
                        .or(this::checkFurtherOrder)
                        .or(() -> checkQuantities(requested, quantities))
                        .or(() -> checkMinimum(quantities));
        if (rejection.isPresent()) {
            return new AllocationOrderResult.Rejected(rejection.get());
        }
        open().forEach(it -> it.list.put(it.share().withDeclined(false)));
        var first = requested.getFirst();
        var order =
                first.list.place(
                        first.customer,
                        requested.stream().map(it -> it.item.line(it.unitsIn(quantities))).toList(),
                        first.item.terms(OrderOrigin.SHARE, WhenOutOfStock.CANCEL));
        List<AllocationOrder> draws = new ArrayList<>();
        for (var part : requested) {
            draws.add(part.list.logDraw(Action.TAKEN, order, part.unitsIn(quantities), key, null));
        }
        return new AllocationOrderResult.Placed(draws.getFirst());
    }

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

    private static Optional<SaleRejection> checkQuantities(
            List<Part> requested, Map<SaleId, Integer> quantities) {
        for (var part : requested) {
            if (part.unitsIn(quantities) > part.remaining()) {
                return Optional.of(
                        new SaleRejection.MoreThanTheShare(
                                part.item.plan().productId(), part.remaining()));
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
        int least =
                Math.min(demanded, open().mapToInt(it -> it.bottles(it.share().quantity())).sum());
        return open().mapToInt(it -> it.bottles(it.unitsIn(quantities))).sum() < least
                ? Optional.of(new SaleRejection.FewerThanTheMinimum(least))
                : Optional.empty();
    }

    /// Declines all wines, which ends the reminders. The share stays the customer's until the end.
    public Optional<SaleRejection> decline() {
        return declineAll(parts);
    }

    public Optional<SaleRejection> declineItem(SaleId item) {
        return declineAll(List.of(partOf(item)));
    }

    private Optional<SaleRejection> declineAll(List<Part> declined) {
        for (var part : declined) {
            if (part.isOpen() && !part.share().declined()) {
                part.list.put(part.share().withDeclined(true));
                part.list.log(Action.DECLINED, part.customer, part.remaining(), null);
            }
        }
        return checkOffered(declined);
    }

    /// Requests units of one wine beyond the share.
    ///
    /// @param quantity the units requested; 0 withdraws the request, which is allowed until part of
    ///   it is granted
    public Optional<SaleRejection> request(SaleId item, int quantity) {
        var part = partOf(item);
        if (part.last(it -> it.action() == Action.GRANTED).isPresent()) {
            return Optional.of(new SaleRejection.RequestGranted());
        }
        var rejection =
                checkOffered(List.of(part))
                        .filter(it -> quantity > 0 || !(it instanceof SaleRejection.Ended));
        if (rejection.isEmpty() && part.share().requested() != quantity) {
            part.list.put(part.share().withRequested(quantity));
            part.list.log(Action.REQUESTED, part.customer, quantity, null);
        }
        return rejection;
    }

    /// Returns empty if at least one of these wines is on offer to the customer.
    private Optional<SaleRejection> checkOffered(List<Part> some) {
        if (some.stream().noneMatch(Part::wasOffered)) {
            return Optional.of(offer.rejectionWithoutShare(now));
        }
        return some.stream().anyMatch(Part::isOpen)
                ? Optional.empty()
                : Optional.of(
                        new SaleRejection.Ended(
                                SaleTimes.earlier(offer.first().plan().endsAt(), now)));
    }

    private Stream<Part> open() {
        return parts.stream().filter(Part::isOpen);
    }

    private Optional<AllocationOrder> anyDraw(Predicate<AllocationOrder> filter) {
        return parts.stream().flatMap(it -> it.last(filter).stream()).findFirst();
    }

    private Part partOf(SaleId item) {
        return parts.stream().filter(it -> it.item.id().equals(item)).findAny().orElseThrow();
    }

    /// The customer's share of one wine.
    private record Part(Sale item, CustomerId customer, AllocationChanges list) {

        boolean wasOffered() {
            return item.offers().sentAt() != null && list.balances().isListed(customer);
        }

        boolean isOpen() {
            return wasOffered() && item.offersShares(list.context().now());
        }

        Share share() {
            return Objects.requireNonNull(list.balances().shareOf(customer));
        }

        int remaining() {
            return isOpen() ? list.balances().remaining(customer) : 0;
        }

        /// Unlike [#remaining], this lacks the units of an ended order until they are back.
        int inAllotment() {
            return share().quantity() - list.balances().drawn(customer, Action.TAKEN);
        }

        int unitsIn(Map<SaleId, Integer> quantities) {
            return quantities.getOrDefault(item.id(), 0);
        }

        int bottles(int units) {
            return units * list.context().packSizes().applyAsInt(item.plan().productId());
        }

        Optional<AllocationOrder> last(Predicate<AllocationOrder> filter) {
            return list.balances().last(customer, filter);
        }
    }
}
