package com.winemall.product.stock;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.AllotmentTaken;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.product.stock.Allotment.Promise;
import com.winemall.product.stock.Allotment.State;
import com.winemall.product.stock.Allotment.Units;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The allotments of the sales in one batch. This class moves held units between a sale and its
/// orders. The caller takes them from the stock and returns them to it.
final class Allotments {

    private final Map<Key, Allotment> byCommand = new HashMap<>();
    private final Map<SaleId, Allotment> bySale = new HashMap<>();
    private final Map<Key, Allotment> changed = new LinkedHashMap<>();
    private final Map<SaleId, AllotmentTaken> notices = new LinkedHashMap<>();
    private final Map<SaleId, StockAllotted> restorations = new LinkedHashMap<>();

    Allotments(Collection<Allotment> known) {
        known.forEach(this::remember);
    }

    /// Returns the allotment that this command made, or else the one that the sale has.
    @Nullable Allotment answering(AllotStock command) {
        var made = byCommand.get(new Key(command.saleId(), command.commandId()));
        return made == null ? bySale.get(command.saleId()) : made;
    }

    /// A sale without a price of its own gets the list price.
    AllotmentReply allot(AllotStock command, Stock stock) {
        long price = command.price() == null ? stock.price() : command.price();
        var units =
                new Units(
                        command.productId(),
                        command.quantity(),
                        price,
                        0,
                        0,
                        0,
                        0,
                        0,
                        Promise.NONE);
        return put(command, new State.Open(units, command.quantity())).answer(command, stock);
    }

    /// Raises an open allotment to the command's quantity. Its price does not change.
    AllotmentReply grow(AllotStock command, Stock stock) {
        var allotment = Objects.requireNonNull(bySale.get(command.saleId()));
        var open = Objects.requireNonNull(open(command.saleId()));
        int more = command.quantity() - open.units().granted();
        var grown = allotment.to(new State.Open(open.units().plus(more), open.rest() + more));
        put(grown);
        return grown.answer(command, stock);
    }

    /// Takes units that no order has out of an open allotment.
    void shrink(SaleId saleId, int givenBack, int writtenOff, int newlyBooked) {
        var allotment = Objects.requireNonNull(bySale.get(saleId));
        var open = Objects.requireNonNull(open(saleId));
        put(
                allotment.to(
                        new State.Open(
                                open.units().without(givenBack, writtenOff, newlyBooked),
                                open.rest() - givenBack - writtenOff)));
    }

    /// Removes units that were sold at the POS, and marks the sale for notification.
    void take(SaleId saleId, int sold) {
        var allotment = Objects.requireNonNull(bySale.get(saleId));
        var open = Objects.requireNonNull(open(saleId));
        var units = open.units().soldAtPos(sold);
        put(allotment.to(new State.Open(units, open.rest() - sold)));
        var id = new CommandId(saleId + "/taken/" + units.taken());
        notices.put(saleId, new AllotmentTaken(id, saleId, units.taken()));
    }

    /// Restores units to the open sales that lost some to the point of sale, the oldest first,
    /// and marks these sales for notification. A sale accepts any reply with more units.
    ///
    /// @return how many of the units the sales got
    int restore(Stock stock, int most) {
        int left = most;
        for (var saleId : bySale.keySet().stream().sorted().toList()) {
            var open = open(saleId);
            if (open == null || !open.units().productId().equals(stock.productId())) {
                continue;
            }
            int back = Math.min(left, open.units().atPos());
            if (back > 0) {
                var allotment = Objects.requireNonNull(bySale.get(saleId));
                var units = open.units().restoring(back);
                put(allotment.to(new State.Open(units, open.rest() + back)));
                var id = new CommandId(saleId + "/restored/" + units.restored());
                restorations.put(saleId, allotment.allotted(id, units, stock));
                left -= back;
            }
        }
        return most - left;
    }

    List<AllotmentReply> notices() {
        return Stream.<AllotmentReply>concat(
                        notices.values().stream(), restorations.values().stream())
                .toList();
    }

    /// Has no effect on a sale that has ended.
    void promise(SaleId saleId, Promise promised) {
        var allotment = bySale.get(saleId);
        if (allotment != null
                && allotment.state() instanceof State.Open(var units, int rest)
                && promised.replaces(units.promised())) {
            put(allotment.to(new State.Open(units.promising(promised), rest)));
        }
    }

    /// Returns the units of an open sale that no customer has ordered or was offered.
    int unpromised(SaleId saleId) {
        var open = Objects.requireNonNull(open(saleId));
        return Math.clamp(
                (long) open.units().quantity() - open.units().promised().units(), 0, open.rest());
    }

    /// Returns the open sales that have units of this product left, the newest first.
    List<SaleId> openSales(ProductId productId) {
        return bySale.keySet().stream()
                .filter(sale -> left(sale, productId) > 0)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /// Whether the sale has opened or ended.
    boolean has(SaleId saleId) {
        return bySale.containsKey(saleId);
    }

    AllotmentReply refuse(AllotStock command, int available) {
        return put(command, new State.Refused(command.quantity(), available)).answer(command, null);
    }

    private Allotment put(AllotStock command, State state) {
        var allotment = new Allotment(command.saleId(), command.commandId(), state);
        put(allotment);
        return allotment;
    }

    /// Ends the sale's allotment. Units that its orders release later go to the stock.
    AllotmentReturned close(ReturnAllotment command) {
        return new AllotmentReturned(command.commandId(), command.saleId(), closed(command));
    }

    private int closed(ReturnAllotment command) {
        var allotment = bySale.get(command.saleId());
        if (allotment == null) {
            put(new Allotment(command.saleId(), command.commandId(), new State.Forgone()));
            return 0;
        }
        return switch (allotment.state()) {
            case State.Open(var units, var rest) -> {
                put(allotment.to(new State.Returned(units, rest)));
                yield rest;
            }
            case State.Returned(_, var rest) -> rest;
            case State.Forgone _, State.Refused _ -> 0;
        };
    }

    /// Returns the sale's allotment if it is open, or else null.
    State.@Nullable Open open(SaleId saleId) {
        var allotment = bySale.get(saleId);
        return allotment != null && allotment.state() instanceof State.Open open ? open : null;
    }

    /// Units of this product that an order of the sale can have; 0 if the sale is unknown, has
    /// ended or sells another product.
    int left(SaleId saleId, ProductId productId) {
        var open = open(saleId);
        return open != null && open.units().productId().equals(productId) ? open.rest() : 0;
    }

    /// Moves units from an open sale to one of its orders.
    ///
    /// @return the price of one unit in minor units
    long draw(SaleId saleId, int quantity) {
        return change(saleId, -quantity).units().price();
    }

    /// Returns units from an order to its open sale.
    void takeBack(SaleId saleId, int quantity) {
        change(saleId, quantity);
    }

    private State.Open change(SaleId saleId, int by) {
        var allotment = bySale.get(saleId);
        var open = open(saleId);
        if (allotment == null || open == null) {
            throw new IllegalStateException("sale " + saleId + " is not open");
        }
        var next = new State.Open(open.units(), open.rest() + by);
        put(allotment.to(next));
        return next;
    }

    private void put(Allotment allotment) {
        remember(allotment);
        changed.put(Key.of(allotment), allotment);
    }

    private void remember(Allotment allotment) {
        byCommand.put(Key.of(allotment), allotment);
        if (!(allotment.state() instanceof State.Refused)) {
            bySale.put(allotment.saleId(), allotment);
        }
    }

    /// New and changed allotments, each of them once.
    Collection<Allotment> changed() {
        return changed.values();
    }

    private record Key(SaleId saleId, CommandId commandId) {

        static Key of(Allotment allotment) {
            return new Key(allotment.saleId(), allotment.commandId());
        }
    }
}
