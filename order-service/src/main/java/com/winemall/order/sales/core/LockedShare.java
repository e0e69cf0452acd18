package com.winemall.order.sales.core;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.core.LogEntry.Action;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What one customer can do with a share of an allocation, in the transaction that has locked this
/// share. The sale cannot change meanwhile, but other customers can take their shares: the list has
/// promised no unit twice, so no rule here depends on them.
public final class LockedShare {

    private final Sale sale;
    private final CustomerId customer;
    private final Holdings own;
    private final Instant now;
    private final ListChanges list;

    LockedShare(Sale sale, CustomerId customer, ListChanges list) {
        this.sale = sale;
        this.customer = customer;
        this.own = list.holdings();
        this.now = list.context().now();
        this.list = list;
    }

    /// Orders units of the share. The customer can take those again that the order gives back.
    ///
    /// @param key a repeated request with the same key gets the same order
    public Placing take(int quantity, @Nullable String key) {
        var repeated = own.last(customer, it -> key != null && key.equals(it.requestKey()));
        if (repeated.isPresent()) {
            return repeated.get().ordered() == quantity
                    ? new Placing.Placed(repeated.get())
                    : new Placing.Refused(new Refusal.KeyReused());
        }
        var refusal = whyNotOffered().or(() -> whyNotTaken(quantity));
        if (refusal.isPresent()) {
            return new Placing.Refused(refusal.get());
        }
        list.put(share().declining(false));
        return new Placing.Placed(list.draw(sale, Action.TAKEN, customer, quantity, key, null));
    }

    private Optional<Refusal> whyNotTaken(int quantity) {
        if (share().quantity() == 0) {
            return Optional.of(new Refusal.NoShare());
        }
        var last = own.last(customer, it -> it.action() == Action.TAKEN && it.isLive());
        if (last.isPresent() && (left() == 0 || last.get().state() == Draw.State.UNPAID)) {
            return Optional.of(new Refusal.TakenBefore(last.get().orderId()));
        }
        if (quantity > left()) {
            return Optional.of(new Refusal.MoreThanTheShare(left()));
        }
        return quantity > share().quantity() - own.drawn(customer, Action.TAKEN)
                ? Optional.of(new Refusal.NotBackYet())
                : Optional.empty();
    }

    /// Ends the reminders. The share stays the customer's until the end.
    public Optional<Refusal> decline() {
        var refusal = whyNotOffered();
        if (refusal.isEmpty() && !share().declined()) {
            list.put(share().declining(true));
            list.note(Action.DECLINED, customer, left(), null);
        }
        return refusal;
    }

    /// Wishes for units beyond the share.
    ///
    /// @param quantity 0 withdraws the wish, which is possible until a part of it is granted
    public Optional<Refusal> wish(int quantity) {
        if (own.last(customer, it -> it.action() == Action.GRANTED).isPresent()) {
            return Optional.of(new Refusal.WishGranted());
        }
        var refusal = whyNotOffered().filter(it -> quantity > 0 || !(it instanceof Refusal.Ended));
        if (refusal.isEmpty() && share().wished() != quantity) {
            list.put(share().wishing(quantity));
            list.note(Action.WISHED, customer, quantity, null);
        }
        return refusal;
    }

    private Optional<Refusal> whyNotOffered() {
        var share = own.shareOf(customer);
        if (sale.offers().sentAt() == null || share == null || share.removed()) {
            return Optional.of(sale.refusalWithoutShare(now));
        }
        return sale.offersShares(now)
                ? Optional.empty()
                : Optional.of(new Refusal.Ended(sale.plan().endsAt()));
    }

    /// Returns the units of the share that are neither in a live order nor written off.
    private int left() {
        return share().quantity() - own.ordered(customer, Action.TAKEN);
    }

    private Share share() {
        return Objects.requireNonNull(own.shareOf(customer));
    }
}
