package com.winemall.order.orders.payments;

import com.winemall.contracts.reply.ExtensionReply;
import com.winemall.contracts.reply.WinnerNotified;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.rules.OrderBatch;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Applies product-service's replies to requests for more time, and the reports that start the time
/// to pay of a ballot's winners.
@Component
public class ExtensionReplyHandler {

    private static final Logger log = LoggerFactory.getLogger(ExtensionReplyHandler.class);

    private final OrderChangeService orderChanges;

    ExtensionReplyHandler(OrderChangeService orderChanges) {
        this.orderChanges = orderChanges;
    }

    public void handle(List<ExtensionReply> replies) {
        var ids = replies.stream().map(ExtensionReply::orderId).collect(Collectors.toSet());
        orderChanges.changeAll(ids, batch -> replies.forEach(reply -> apply(batch, reply)));
    }

    public void handleWinnersNotified(List<WinnerNotified> reports) {
        var ids = reports.stream().map(WinnerNotified::orderId).collect(Collectors.toSet());
        orderChanges.changeAll(
                ids,
                batch ->
                        reports.forEach(
                                it -> batch.get(it.orderId()).deadlines().winnerNotified(it.at())));
    }

    private static void apply(OrderBatch batch, ExtensionReply reply) {
        boolean isApplied = batch.get(reply.orderId()).extension().applyReply(reply);
        log.atInfo()
                .addKeyValue("orderId", reply.orderId())
                .addKeyValue("reply", reply)
                .log(
                        isApplied
                                ? "payment extension reply applied"
                                : "stale reply about a payment extension ignored");
    }
}
