package com.winemall.product.stock.core;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitRejected;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A simple model of the stock rules, without counters: it derives each number from the holds.
/// Slow, but easy to check. Orders have one line.
final class NaiveStock {

    private static final ProductId NO_WINE = new ProductId(new UUID(0, 0));

    private final Map<ProductId, Integer> onHand = new HashMap<>();

    /// Units that were free when the backorder queue began and are still for sale.
    private final Map<ProductId, Integer> openUnits = new HashMap<>();

    private final Map<ProductId, Boolean> takingOrders = new HashMap<>();
    private final Map<OrderId, Owner> owners = new LinkedHashMap<>();
    private final Map<SaleId, Sale> sales = new LinkedHashMap<>();
    private final Map<AllotStock, AllotmentReply> rejectedAttempts = new HashMap<>();
    private final List<StockReply> announcements = new ArrayList<>();

    void put(ProductId wine, int units) {
        onHand.put(wine, units);
    }

    /// Ends expired waits before anything else happens.
    void passTimeTo(Instant now) {

        owners.values().forEach(it -> it.joinedBefore = true);
        serveLines(now);
    }

    AllotmentReply handle(AllotmentCommand command, Instant now) {
        var reply =
                switch (command) {
                    case EarmarkStock _ ->
                            throw new IllegalArgumentException("see EarmarkSimulation");
                    case AllotStock allot -> allot(allot);
                    case PromiseAllotment it ->
                            reduce(new ReduceAllotment(it.commandId(), it.saleId(), 0, 0, null));
                    case ReduceAllotment reduce -> reduce(reduce);
                    case ReturnAllotment returnCommand -> returnUnits(returnCommand);
                };
        serveLines(now);
        return reply;
    }

    StockReply handle(StockCommand command, Instant now) {
        var reply =
                switch (command) {
                    case ReserveStock reserve -> reserve(reserve);
                    case CommitStock commit -> commit(commit);
                    case AdjustHold _ ->
                            throw new IllegalArgumentException("the orders here have one line");
                    case ReleaseStock release -> {
                        endHold(release, State.RELEASED);
                        yield new StockReleased(release.commandId(), release.orderId());
                    }
                    case ReturnStock returnCommand -> {
                        endHold(returnCommand, State.RETURNED);
                        yield new StockReturned(returnCommand.commandId(), returnCommand.orderId());
                    }
                };
        serveLines(now);
        return reply;
    }

    void receive(ProductId wine, int units, Instant now) {
        onHand.merge(wine, units, Integer::sum);
        serveLines(now);
    }

    void setForSale(ProductId wine, boolean forSale) {
        takingOrders.put(wine, forSale);
    }

    boolean isSold(OrderId order) {
        var owner = owners.get(order);
        return owner != null && owner.state == State.COMMITTED;
    }

    int onHand(ProductId wine) {
        return onHand.get(wine);
    }

    int held(ProductId wine) {
        return allotted(wine) + withOrders(wine, null, State.HELD);
    }

    int waiting(ProductId wine) {
        return line(wine).size();
    }

    int allotted(ProductId wine) {
        return sales.values().stream()
                .filter(it -> it.wine.equals(wine))
                .mapToInt(this::remaining)
                .sum();
    }

    List<StockReply> announcements() {
        return announcements;
    }

    private int remaining(Sale sale) {
        return sale.isOpen()
                ? sale.quantity
                        - sale.returnedWhileOpen
                        - sale.writtenOff
                        - withOrders(sale.wine, sale.id, State.HELD)
                        - withOrders(sale.wine, sale.id, State.COMMITTED)
                : 0;
    }

    private int withOrders(ProductId wine, @Nullable SaleId sale, State state) {
        return owners.values().stream()
                .filter(it -> it.state == state && it.wine.equals(wine))
                .filter(it -> sale == null || sale.equals(it.sale))
                .mapToInt(it -> it.quantity)
                .sum();
    }

    private List<Owner> line(ProductId wine) {
        return owners.values().stream()
                .filter(it -> it.state == State.BACKORDERED && it.wine.equals(wine))
                .toList();
    }

    private int free(ProductId wine) {
        return onHand.get(wine) - held(wine);
    }

    private int forNewcomers(ProductId wine) {
        return line(wine).isEmpty() ? free(wine) : openUnits.get(wine);
    }

    private void sellOpenUnits(ProductId wine, int quantity) {
        openUnits.computeIfPresent(wine, (_, units) -> Math.max(0, units - quantity));
    }

    private AllotmentReply allot(AllotStock command) {
        var rejection = rejectedAttempts.get(command);
        if (rejection != null) {
            return rejection;
        }
        var sale = sales.get(command.saleId());
        if (sale != null && sale.isOpen() && sale.quantity < command.quantity()) {
            int possible = sale.quantity + forNewcomers(sale.wine);
            if (possible < command.quantity()) {
                rejectedAttempts.put(command, rejected(command, possible));
                return rejected(command, possible);
            }
            sellOpenUnits(sale.wine, command.quantity() - sale.quantity);
            sale.quantity = command.quantity();
        }
        if (sale == null && forNewcomers(command.productId()) >= command.quantity()) {
            sale = new Sale(command.saleId(), command.productId(), command.quantity(), command);
            sales.put(sale.id, sale);
            sellOpenUnits(sale.wine, sale.quantity);
        }
        if (sale == null) {
            var no = rejected(command, forNewcomers(command.productId()));
            rejectedAttempts.put(command, no);
            return no;
        }
        return sale.isOpen() || command.equals(sale.madeBy)
                ? new StockAllotted(
                        command.commandId(),
                        sale.id,
                        sale.quantity,
                        command.price(),
                        InMemoryStocks.TITLE,
                        750)
                : rejected(command, 0);
    }

    private static AllotmentRejected rejected(AllotStock command, int available) {
        return new AllotmentRejected(
                command.commandId(), command.saleId(), command.quantity(), available);
    }

    private AllotmentReply reduce(ReduceAllotment command) {
        var sale = sales.get(command.saleId());
        if (sale == null || !sale.isOpen()) {
            return new AllotmentReduced(command.commandId(), command.saleId(), 0);
        }
        writeOff(sale, command.writtenOff());
        while (sale.returnedWhileOpen < command.returned() && remaining(sale) > 0) {
            sale.returnedWhileOpen++;
        }
        return new AllotmentReduced(
                command.commandId(), sale.id, sale.returnedWhileOpen + sale.writtenOff);
    }

    private void writeOff(Sale sale, int inAll) {
        while (sale.writtenOff < inAll && remaining(sale) > 0) {
            sale.writtenOff++;
            onHand.merge(sale.wine, -1, Integer::sum);
        }
    }

    private AllotmentReply returnUnits(ReturnAllotment command) {
        var sale = sales.computeIfAbsent(command.saleId(), id -> new Sale(id, NO_WINE, 0, null));
        if (sale.isOpen()) {
            writeOff(sale, command.writtenOff() == null ? 0 : command.writtenOff());
            sale.returned = remaining(sale);
        }
        return new AllotmentReturned(command.commandId(), sale.id, sale.returned);
    }

    private StockReply reserve(ReserveStock command) {
        var existing = owners.get(command.orderId());
        if (existing != null) {
            return existing.reply(command);
        }
        var line = command.lines().getFirst();
        var owner =
                new Owner(
                        command,
                        line.productId(),
                        line.quantity(),
                        command.saleId(),
                        command.saleId() == null
                                ? InMemoryStocks.PRICE
                                : AllotmentSimulation.SALE_PRICE);
        int available = available(command, line.productId());
        if (owner.sale == null && !takingOrders.getOrDefault(owner.wine, true)) {
            owner.reject(CancelReason.PRODUCT_NOT_FOUND, 0);
        } else if (available >= line.quantity()) {
            owner.state = State.HELD;
            if (owner.sale == null) {
                sellOpenUnits(owner.wine, owner.quantity);
            }
        } else if (command.whenOutOfStock() == WhenOutOfStock.BACKORDER && owner.sale == null) {
            if (line(owner.wine).isEmpty()) {
                openUnits.put(owner.wine, free(owner.wine));
            }
            owner.state = State.BACKORDERED;
            owner.position = line(owner.wine).size() + 1;
        } else {
            owner.reject(CancelReason.STOCK_OUT, available);
        }
        // At the end of the map, which is the end of the backorder queue.
        owners.put(command.orderId(), owner);
        return owner.reply(command);
    }

    private int available(ReserveStock command, ProductId wine) {
        if (command.saleId() == null) {
            return forNewcomers(wine);
        }
        var sale = sales.get(command.saleId());
        return sale != null && sale.wine.equals(wine) ? remaining(sale) : 0;
    }

    private StockReply commit(CommitStock command) {
        var owner = owners.get(command.orderId());
        if (owner != null && owner.state == State.HELD) {
            owner.state = State.COMMITTED;
            onHand.merge(owner.wine, -owner.quantity, Integer::sum);
        }
        return isSold(command.orderId())
                ? new StockCommitted(command.commandId(), command.orderId())
                : new StockCommitRejected(command.commandId(), command.orderId());
    }

    private void endHold(StockCommand command, State last) {
        var line = command.lines().getFirst();
        var owner =
                owners.computeIfAbsent(
                        command.orderId(),
                        _ -> new Owner(null, line.productId(), line.quantity(), null, 0));
        switch (owner.state) {
            case NONE -> owner.state = last;
            case HELD, BACKORDERED -> owner.state = State.RELEASED;
            case COMMITTED -> {
                owner.state = last;
                onHand.merge(owner.wine, owner.quantity, Integer::sum);
            }
            case REJECTED, RELEASED, RETURNED -> {}
        }
    }

    private void serveLines(Instant now) {
        for (var wine : onHand.keySet()) {
            for (var head : line(wine)) {
                if (!head.joinedBefore) {
                    break;
                }
                var command = head.command;
                if (!command.waitUntil().isAfter(now)) {
                    head.reject(CancelReason.WAIT_EXPIRED, free(wine));
                } else if (free(wine) >= head.quantity) {
                    head.isBackorder = true;
                    head.state = State.HELD;
                    openUnits.computeIfPresent(wine, (_, units) -> Math.min(units, free(wine)));
                } else {
                    break;
                }
                announcements.add(head.reply(command));
            }
        }
    }

    private enum State {
        NONE,
        HELD,
        BACKORDERED,
        REJECTED,
        COMMITTED,
        RELEASED,
        RETURNED
    }

    private static final class Sale {

        private static final int OPEN = -1;

        private final SaleId id;
        private final ProductId wine;
        private final @Nullable AllotStock madeBy;
        private int quantity;
        private int returnedWhileOpen;
        private int writtenOff;
        private int returned;

        /// @param madeBy absent if the sale ended before it requested units
        private Sale(SaleId id, ProductId wine, int quantity, @Nullable AllotStock madeBy) {
            this.id = id;
            this.wine = wine;
            this.quantity = quantity;
            this.madeBy = madeBy;
            this.returned = madeBy == null ? 0 : OPEN;
        }

        private boolean isOpen() {
            return returned == OPEN;
        }
    }

    private static final class Owner {

        private final ReserveStock command;
        private final ProductId wine;
        private final int quantity;
        private final @Nullable SaleId sale;
        private final long price;
        private State state = State.NONE;
        private boolean isBackorder;

        /// A new backorder is served in the next poll at the earliest.
        private boolean joinedBefore;

        private int position;
        private CancelReason reason = CancelReason.OVERDUE;
        private int available;

        private Owner(
                ReserveStock command,
                ProductId wine,
                int quantity,
                @Nullable SaleId sale,
                long price) {
            this.command = command;
            this.wine = wine;
            this.quantity = quantity;
            this.sale = sale;
            this.price = price;
        }

        private void reject(CancelReason rejectionReason, int availableUnits) {
            state = State.REJECTED;
            reason = rejectionReason;
            available = availableUnits;
        }

        private StockReply reply(ReserveStock request) {
            return switch (state) {
                case HELD, COMMITTED ->
                        new StockReserved(
                                request.commandId(),
                                request.orderId(),
                                List.of(
                                        new PricedLine(
                                                wine,
                                                LocalizedText.of(
                                                        InMemoryStocks.NAME,
                                                        InMemoryStocks.NAME_KO),
                                                price,
                                                quantity)),
                                isBackorder,
                                null);
                case BACKORDERED ->
                        new StockBackordered(
                                request.commandId(),
                                request.orderId(),
                                wine,
                                LocalizedText.of(InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                                position,
                                request.waitUntil());
                case REJECTED -> rejected(request, reason, shortages());
                case NONE, RELEASED, RETURNED -> rejected(request, CancelReason.OVERDUE, List.of());
            };
        }

        /// A wait can expire although enough units are there, because they are kept for orders
        /// before it.
        private List<Shortage> shortages() {
            return reason == CancelReason.WAIT_EXPIRED || available < quantity
                    ? List.of(
                            new Shortage(
                                    wine,
                                    LocalizedText.of(InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                                    quantity,
                                    available))
                    : List.of();
        }

        private static StockRejected rejected(
                ReserveStock request, CancelReason rejectionReason, List<Shortage> shortages) {
            return new StockRejected(
                    request.commandId(), request.orderId(), rejectionReason, shortages);
        }
    }
}
