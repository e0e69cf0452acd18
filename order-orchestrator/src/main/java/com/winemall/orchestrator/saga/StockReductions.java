package com.winemall.orchestrator.saga;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import com.winemall.contracts.order.OrderEvent.OrderReduced;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockReduced;
import com.winemall.contracts.product.StockCommand.ReduceStock;
import com.winemall.contracts.reply.StockReply.StockReduced;
import java.time.Instant;
import java.util.List;

/// Passes the reduction of an order on to product-service, and its reply back. The saga itself is
/// unchanged: the command states what the order has left, so it may arrive at any time and more
/// than once. order-service repeats its event until it gets the reply.
final class StockReductions {

    static final String STEP = "reduce-stock";

    private StockReductions() {}

    static Decision requested(Saga saga, OrderReduced event, Instant now) {
        var id = new CommandId(saga.orderId() + "/" + STEP + "/" + event.version());
        List<Message> command =
                // A paused saga sends no command. order-service repeats the event, so the command
                // is sent after the pause.
                saga.paused()
                        ? List.of()
                        : List.of(
                                new ReduceStock(id, saga.orderId(), event.version(), event.left()));
        return relayed(
                saga, command, LogEntry.of(LogEntry.Kind.ORDER, saga, STEP, null, event, now));
    }

    static Decision confirmed(Saga saga, StockReduced reply, Instant now) {
        var outcome =
                new OrderStockReduced(
                        saga.orderId(),
                        saga.version(),
                        saga.order().customerId(),
                        reply.orderVersion());
        return relayed(
                saga,
                List.of(outcome),
                LogEntry.of(LogEntry.Kind.REPLY, saga, STEP, reply.commandId(), reply, now));
    }

    private static Decision relayed(Saga saga, List<Message> messages, LogEntry entry) {
        return new Decision(saga, Decision.Verdict.RELAYED, messages, List.of(entry));
    }
}
