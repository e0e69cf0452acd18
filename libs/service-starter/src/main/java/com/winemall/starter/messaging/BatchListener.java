package com.winemall.starter.messaging;

import com.winemall.contracts.Message;
import com.winemall.contracts.topic.Topic;
import java.util.List;

/// A listener for messages that are not urgent and need no reply. It handles all messages of a poll
/// together.
public abstract class BatchListener<M extends Message> implements PollListener<M> {

    private final Topic<M> topic;
    private final String name;

    protected BatchListener(Topic<M> topic, String name) {
        this.topic = topic;
        this.name = name;
    }

    protected abstract void handle(List<M> messages);

    /// Returns the messages that have this type.
    public static <T> List<T> only(Class<T> type, List<? super T> messages) {
        return messages.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public Topic<M> topic() {
        return topic;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public PollMode pollMode() {
        return PollMode.BATCHED;
    }

    @Override
    public List<Outgoing> onPoll(List<Received<M>> messages) {
        handle(messages.stream().map(Received::message).toList());
        return List.of();
    }
}
