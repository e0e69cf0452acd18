package com.winemall.product.stock.core;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.AllotmentSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.product.stock.core.Allotment.Promise;
import com.winemall.product.stock.core.Allotment.State;
import com.winemall.product.stock.core.Allotment.Units;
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
    private final Map<SaleId, AllotmentSoldAtPos> notices = new LinkedHashMap<>();
    private final Map<SaleId, StockAllotted> restorations = new LinkedHashMap<>();

    Allotments(Collection<Allotment> existing) {
        existing.forEach(this::index);
    }

    /// Returns the allotment that this command made, or else the one that the sale has.
    @Nullable Allotment findFor(AllotStock command) {
        var existing = byCommand.get(new Key(command.saleId(), command.commandId()));
        return existing == null ? bySale.get(command.saleId()) : existing;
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
        return put(command, new State.Open(units, command.quantity())).replyTo(command, stock);
    }

    /// Raises an open allotment to the command's quantity. Its price does not change.
    AllotmentReply grow(AllotStock command, Stock stock) {
        var allotment = Objects.requireNonNull(bySale.get(command.saleId()));
        var open = Objects.requireNonNull(open(command.saleId()));
        int more = command.quantity() - open.units().granted();
        var grown = allotment.to(new State.Open(open.units().plus(more), open.remaining() + more));
        put(grown);
        return grown.replyTo(command, stock);
    }

    /// Takes units that no order has out of an open allotment.
    void shrink(SaleId saleId, int returned, int writtenOff, int newlyBooked) {
        var allotment = Objects.requireNonNull(bySale.get(saleId));
        var open = Objects.requireNonNull(open(saleId));
        put(
                allotment.to(
                        new State.Open(
                                open.units().without(returned, writtenOff, newlyBooked),
                                open.remaining() - returned - writtenOff)));
    }

    /// Removes units that were sold at the POS, and marks the sale for notification.
    void take(SaleId saleId, int sold) {
        var allotment = Objects.requireNonNull(bySale.get(saleId));
        var open = Objects.requireNonNull(open(saleId));
        var units = open.units().soldAtPos(sold);
        put(allotment.to(new State.Open(units, open.remaining() - sold)));
        var id = new CommandId(saleId + "/taken/" + units.taken());
        notices.put(saleId, new AllotmentSoldAtPos(id, saleId, units.taken()));
    }

    /// Restores units to the open sales that lost some to the point of sale, the oldest first, and
    /// marks these sales for notification. A sale accepts any reply with more units.
    ///
    /// @return how many of the units the sales got
    int restore(Stock stock, int max) {
        int unassigned = max;
        for (var saleId : bySale.keySet().stream().sorted().toList()) {
            var open = open(saleId);
            if (open == null || !open.units().productId().equals(stock.productId())) {
                continue;
            }
            int restored = Math.min(unassigned, open.units().atPos());
            if (restored > 0) {
                var allotment = Objects.requireNonNull(bySale.get(saleId));
                var units = open.units().restoring(restored);
                put(allotment.to(new State.Open(units, open.remaining() + restored)));
                var id = new CommandId(saleId + "/restored/" + units.restored());
                restorations.put(saleId, allotment.allotted(id, units, stock));
                unassigned -= restored;
            }
        }
        return max - unassigned;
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
                && allotment.state() instanceof State.Open(var units, int remaining)
                && promised.replaces(units.promised())) {
            put(allotment.to(new State.Open(units.withPromised(promised), remaining)));
        }
    }

    /// Returns the units of an open sale that no customer has ordered or was offered.
    int unpromised(SaleId saleId) {
        var open = Objects.requireNonNull(open(saleId));
        return Math.clamp(
                (long) open.units().quantity() - open.units().promised().units(),
                0,
                open.remaining());
    }

    /// Returns the open sales that have units of this product left, the newest first.
    List<SaleId> openSales(ProductId productId) {
        return bySale.keySet().stream()
                .filter(sale -> remaining(sale, productId) > 0)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /// Whether the sale has opened or ended.
    boolean has(SaleId saleId) {
        return bySale.containsKey(saleId);
    }

    AllotmentReply reject(AllotStock command, int available) {
        return put(command, new State.Rejected(command.quantity(), available))
                .replyTo(command, null);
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
            case State.Open(var units, var remaining) -> {
                put(allotment.to(new State.Returned(units, remaining)));
                yield remaining;
            }
            case State.Returned(_, var remaining) -> remaining;
            case State.Forgone _, State.Rejected _ -> 0;
        };
    }

    /// Returns the sale's allotment if it is open, or else null.
    State.@Nullable Open open(SaleId saleId) {
        var allotment = bySale.get(saleId);
        return allotment != null && allotment.state() instanceof State.Open open ? open : null;
    }

    /// Units of this product that an order of the sale can have; 0 if the sale is unknown, has
    /// ended or sells another product.
    int remaining(SaleId saleId, ProductId productId) {
        var open = open(saleId);
        return open != null && open.units().productId().equals(productId) ? open.remaining() : 0;
    }

    /// Moves units from an open sale to one of its orders.
    ///
    /// @return the price of one unit in minor units
    long draw(SaleId saleId, int quantity) {
        return change(saleId, -quantity).units().price();
    }

    /// Returns units from an order to its open sale.
    void returnUnits(SaleId saleId, int quantity) {
        change(saleId, quantity);
    }

    private State.Open change(SaleId saleId, int by) {
        var allotment = bySale.get(saleId);
        var open = open(saleId);
        if (allotment == null || open == null) {
            throw new IllegalStateException("sale " + saleId + " is not open");
        }
        var next = new State.Open(open.units(), open.remaining() + by);
        put(allotment.to(next));
        return next;
    }

    private void put(Allotment allotment) {
        index(allotment);
        changed.put(Key.of(allotment), allotment);
    }

    private void index(Allotment allotment) {
        byCommand.put(Key.of(allotment), allotment);
        if (!(allotment.state() instanceof State.Rejected)) {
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
