package com.winemall.orchestrator.saga.web;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.topic.Topic;
import com.winemall.orchestrator.saga.Decision;
import com.winemall.orchestrator.saga.Direction;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.Saga.Pending;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaOutgoing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a dry run of an operator action on a saga.
///
/// @param orderId the order ID
/// @param action the previewed action
/// @param state the resulting saga state
/// @param version the saga's version
/// @param paused whether the saga would be paused
/// @param pendingCommand the command that would be pending
/// @param reason the cancellation reason, if any
/// @param sends the messages that would be sent immediately
/// @param laterCompensations the steps that would be compensated after that
record PreviewView(
        OrderId orderId,
        OperatorAction action,
        SagaState state,
        long version,
        boolean paused,
        @JsonIgnoreProperties("since") @Nullable Pending pendingCommand,
        @Nullable CancelReason reason,
        List<MessageView> sends,
        List<String> laterCompensations) {

    static PreviewView of(OperatorAction action, Decision decision) {
        var saga = decision.saga();
        return new PreviewView(
                saga.orderId(),
                action,
                saga.state(),
                saga.version(),
                saga.paused(),
                saga.pending(),
                saga.cancelReason(),
                decision.messages().stream().map(MessageView::of).toList(),
                laterCompensations(saga));
    }

    private static List<String> laterCompensations(Saga saga) {
        var pending = saga.pending();
        return pending == null || pending.direction() == Direction.FORWARD
                ? List.of()
                : saga.startedSteps().reversed().stream()
                        .filter(step -> !step.equals(pending.step()))
                        .toList();
    }

    /// A Kafka message that a saga would send.
    ///
    /// @param topic the destination topic
    /// @param messageId the message ID
    /// @param messageType the message type
    /// @param message the message payload
    record MessageView(String topic, String messageId, String messageType, Message message) {

        static MessageView of(Message message) {
            var outgoing = SagaOutgoing.of(message);
            return new MessageView(
                    outgoing.topic(), outgoing.id(), Topic.nameOf(message.getClass()), message);
        }
    }
}
