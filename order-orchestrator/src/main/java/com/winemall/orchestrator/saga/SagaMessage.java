package com.winemall.orchestrator.saga;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.topic.Topic;
import org.jspecify.annotations.Nullable;

/// An input to the saga's state machine.
public sealed interface SagaMessage {

    OrderId orderId();

    /// The name of the message in log lines.
    default String name() {
        return getClass().getSimpleName();
    }

    /// A participant replied to a command.
    record ReplyReceived(SagaReply reply) implements SagaMessage {

        @Override
        public OrderId orderId() {
            return reply.orderId();
        }

        @Override
        public String name() {
            return Topic.nameOf(reply.getClass());
        }
    }

    /// order-service published an event.
    record EventReceived(OrderEvent event) implements SagaMessage {

        @Override
        public OrderId orderId() {
            return event.orderId();
        }

        @Override
        public String name() {
            return Topic.nameOf(event.getClass());
        }
    }

    /// [Saga#dueAt] has passed.
    record Timeout(OrderId orderId) implements SagaMessage {}

    /// An operator's request to `/api/sagas`.
    ///
    /// @param actor the operator's name and id
    /// @param reason the internal reason, for staff
    /// @param message the cancellation message for the customer
    record OperatorRequest(
            OrderId orderId,
            OperatorAction action,
            String actor,
            String reason,
            @Nullable String message)
            implements SagaMessage {}

    enum OperatorAction {
        /// Retry the pending command.
        RETRY,
        /// Cancel the order and compensate its steps.
        CANCEL,
        /// Send no command until the saga is resumed.
        PAUSE,
        RESUME
    }
}
