package com.winemall.orchestrator.saga;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.Topic;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.reply.SagaReply;
import org.jspecify.annotations.Nullable;

/// What can change a saga.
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

    /// An operator called `/api/sagas`.
    ///
    /// @param actor the operator's name and id
    /// @param reason for colleagues
    /// @param message for the customer of an order that is cancelled
    record OperatorRequest(
            OrderId orderId,
            OperatorAction action,
            String actor,
            String reason,
            @Nullable String message)
            implements SagaMessage {}

    enum OperatorAction {
        /// Send the pending command again.
        RETRY,
        /// Cancel the order and compensate what was done.
        CANCEL,
        /// Send no command until the saga is resumed.
        PAUSE,
        RESUME
    }
}
