package com.winemall.order.sales;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.topic.Topics;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// Simulates product-service for sales: replies to their commands at once.
final class Warehouse implements AutoCloseable {

    static final long LIST_PRICE = 30_000;

    private static final Duration PAUSE = Duration.ofMillis(5);

    /// Only written to, so all tests share it.
    private static final TestTopic<OrderReply> REPLIES = TestTopic.open(Topics.ORDER_REPLIES);

    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);

    private final Map<ProductId, Integer> stock = new ConcurrentHashMap<>();
    private final List<ProductCommand> received = new CopyOnWriteArrayList<>();
    private final Thread thread;

    private volatile boolean closed;
    private volatile boolean silent;
    private volatile int leftoverUnits;
    private volatile int unitsOfTarget;

    Warehouse() {
        thread = Thread.ofVirtual().start(this::run);
    }

    void has(ProductId product, int units) {
        stock.put(product, units);
    }

    /// Units arrive, and the planned sale is notified.
    void receives(SaleId sale, int units) {
        var requested = earmarks(sale).getLast();
        stock.merge(requested.productId(), units, Integer::sum);
        reply(requested);
    }

    List<EarmarkStock> earmarks(SaleId sale) {
        return received(EarmarkStock.class, sale).distinct().toList();
    }

    /// Replies to these commands once more.
    void replyAgain(List<AllotStock> allotCommands) {
        allotCommands.forEach(this::reply);
    }

    /// @param inAll what the other sale has with these units
    void passesOn(int units, int inAll) {
        leftoverUnits = units;
        unitsOfTarget = inAll;
    }

    SaleId targetReleaseOf(SaleId sale) {
        return received(ReturnAllotment.class, sale).findAny().orElseThrow().targetReleaseId();
    }

    /// Stops replying.
    void silent(boolean now) {
        silent = now;
    }

    List<AllotStock> allotments(SaleId sale) {
        return received(AllotStock.class, sale).toList();
    }

    List<ReduceAllotment> reductions(SaleId sale) {
        return received(ReduceAllotment.class, sale).distinct().toList();
    }

    boolean isReturned(SaleId sale) {
        return received(ReturnAllotment.class, sale).findAny().isPresent();
    }

    private <C extends AllotmentCommand> Stream<C> received(Class<C> type, SaleId sale) {
        return received.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(command -> command.saleId().equals(sale));
    }

    private void run() {
        while (!closed) {
            var all = commands.messages();
            for (var command : all.subList(received.size(), all.size())) {
                received.add(command);
                if (!silent) {
                    reply(command);
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private void reply(ProductCommand command) {
        switch (command) {
            case EarmarkStock it -> {
                int units = Math.min(it.quantity(), stock.getOrDefault(it.productId(), 0));
                REPLIES.send(new StockEarmarked(it.commandId(), it.saleId(), units));
            }
            case AllotStock it -> REPLIES.send(allot(it));
            case ReduceAllotment it ->
                    REPLIES.send(
                            new AllotmentReduced(
                                    it.commandId(), it.saleId(), it.returned() + it.writtenOff()));
            case ReturnAllotment it ->
                    REPLIES.send(
                            new AllotmentReturned(
                                    it.commandId(),
                                    it.saleId(),
                                    leftoverUnits,
                                    it.targetReleaseId() == null ? null : unitsOfTarget));
            default -> {}
        }
    }

    private AllotmentReply allot(AllotStock command) {
        int available = stock.getOrDefault(command.productId(), 0);
        if (available < command.quantity()) {
            return new AllotmentRejected(
                    command.commandId(), command.saleId(), command.quantity(), available);
        }
        long price = command.price() == null ? LIST_PRICE : command.price();
        return new StockAllotted(
                command.commandId(), command.saleId(), command.quantity(), price, null, 750);
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        commands.close();
    }
}
