package com.winemall.product.stock.kafka;

import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

@Component
class StockCommandListener implements PollListener<ProductCommand> {

    private static final Logger log = LoggerFactory.getLogger(StockCommandListener.class);

    private final StockCommandHandler handler;
    private final DataLossService dataLosses;

    StockCommandListener(StockCommandHandler handler, DataLossService dataLosses) {
        this.handler = handler;
        this.dataLosses = dataLosses;
    }

    @Override
    public Topic<ProductCommand> topic() {
        return Topics.PRODUCT_COMMANDS;
    }

    @Override
    public String name() {
        return "stock";
    }

    /// After a data loss the free units may have been sold already, so reservations get no reply.
    /// Their sagas retry them until the data loss is resolved. All other commands are handled,
    /// because cancellations and repairs need them.
    @Override
    public List<Outgoing> onPoll(List<Received<ProductCommand>> messages) {
        return handleAll(
                dataLosses.checkInTransaction()
                        ? messages.stream()
                                .filter(it -> !(it.message() instanceof ReserveStock))
                                .toList()
                        : messages);
    }

    private List<Outgoing> handleAll(List<Received<ProductCommand>> messages) {
        var replies = handler.handle(messages.stream().map(Received::message).toList());
        List<Outgoing> traced = new ArrayList<>(messages.size());
        for (int i = 0; i < messages.size(); i++) {
            traced.add(replies.get(i).causedBy(messages.get(i)));
        }
        // Logging before the commit would prolong the stock's locks.
        AfterCommit.run(() -> logReplies(messages, replies));
        return traced;
    }

    private static void logReplies(
            List<Received<ProductCommand>> messages, List<Outgoing> replies) {
        for (int i = 0; i < messages.size(); i++) {
            var command = messages.get(i).message();
            log.atInfo()
                    .addKeyValue(
                            command instanceof AllotmentCommand ? "saleId" : "orderId",
                            command.key())
                    .addKeyValue("command", command.getClass().getSimpleName())
                    .addKeyValue("reply", replies.get(i).message().getClass().getSimpleName())
                    .log("stock command handled");
        }
    }
}
