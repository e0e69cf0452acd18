package com.winemall.orchestrator.saga.kafka;

import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.orchestrator.saga.SagaMessage.ReplyReceived;
import com.winemall.orchestrator.saga.execution.SagaHandler;
import com.winemall.orchestrator.saga.execution.SagaOutgoing;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

@Component
class ReplyListener implements PollListener<SagaReply> {

    private final SagaHandler handler;
    private final EarlyReplyJob earlyReplies;

    ReplyListener(SagaHandler handler, EarlyReplyJob earlyReplies) {
        this.handler = handler;
        this.earlyReplies = earlyReplies;
    }

    @Override
    public Topic<SagaReply> topic() {
        return Topics.ORCHESTRATOR_REPLIES;
    }

    @Override
    public String name() {
        return "saga-replies";
    }

    @Override
    public List<Outgoing> onPoll(List<Received<SagaReply>> messages) {
        var decisions =
                handler.handle(
                        messages.stream()
                                .map(received -> new ReplyReceived(received.message()))
                                .toList());
        earlyReplies.park(
                IntStream.range(0, messages.size())
                        .filter(i -> decisions.get(i).isEmpty())
                        .mapToObj(messages::get)
                        .toList());
        return SagaOutgoing.of(messages, decisions);
    }
}
