package com.winemall.coupon.redemption;

import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.reply.CouponReply;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
class CouponCommandListener implements PollListener<CouponCommand> {

    private final CouponCommandHandler handler;
    private final DataLossService dataLosses;

    CouponCommandListener(CouponCommandHandler handler, DataLossService dataLosses) {
        this.handler = handler;
        this.dataLosses = dataLosses;
    }

    @Override
    public Topic<CouponCommand> topic() {
        return Topics.COUPON_COMMANDS;
    }

    @Override
    public String name() {
        return "redemption";
    }

    /// After a data loss a coupon may look unused although an order has it, so redemptions get no
    /// reply. Their sagas retry them until the data loss is resolved.
    @Override
    public List<Outgoing> onPoll(List<Received<CouponCommand>> messages) {
        return handleAll(
                dataLosses.checkInTransaction()
                        ? messages.stream()
                                .filter(it -> !(it.message() instanceof RedeemCoupon))
                                .toList()
                        : messages);
    }

    private List<Outgoing> handleAll(List<Received<CouponCommand>> commands) {
        var replies = handler.handle(commands.stream().map(Received::message).toList());
        List<Outgoing> messages = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            messages.add(outgoing(replies.get(i)).causedBy(commands.get(i)));
        }
        return messages;
    }

    /// The id is always the same for a reply, so that consumers recognise a duplicate.
    private static Outgoing outgoing(CouponReply reply) {
        var id = reply.commandId() + "/" + reply.getClass().getSimpleName();
        return Outgoing.to(Topics.ORCHESTRATOR_REPLIES, id, reply);
    }
}
