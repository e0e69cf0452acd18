package com.winemall.product.stock;

import com.winemall.contracts.reply.AllotmentReply.EarmarkSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.Outgoing;

final class StockReplies {

    private StockReplies() {}

    /// Derives the message id from the command, so that a duplicate reply has the same id. The id
    /// also contains the position of a backorder, or the earmarked units of a planned sale, because
    /// each change of these is a new reply.
    static Outgoing outgoing(StockReply reply) {
        var id = reply.commandId() + "/" + reply.getClass().getSimpleName();
        return Outgoing.to(
                Topics.ORCHESTRATOR_REPLIES,
                reply instanceof StockBackordered backorder ? id + "/" + backorder.position() : id,
                reply);
    }

    static Outgoing outgoing(OrderReply reply) {
        var id = reply.commandId() + "/" + reply.getClass().getSimpleName();
        if (reply instanceof EarmarkSoldAtPos taken) {
            id += "/" + taken.quantity();
        } else if (reply instanceof StockEarmarked earmarked) {
            id += "/" + earmarked.quantity();
        }
        return Outgoing.to(Topics.ORDER_REPLIES, id, reply);
    }
}
