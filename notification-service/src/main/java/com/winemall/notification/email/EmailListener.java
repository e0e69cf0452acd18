package com.winemall.notification.email;

import com.winemall.contracts.Message;
import com.winemall.contracts.topic.Topic;
import com.winemall.starter.messaging.BatchListener;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.Received;
import java.util.List;

/// A listener that writes emails. The row of an email is what keeps it from being written twice, so
/// a message is skipped if it is so old that its email may have been deleted.
public abstract class EmailListener<M extends Message> extends BatchListener<M> {

    private final EmailRetention retention;

    protected EmailListener(Topic<M> topic, String name, EmailRetention retention) {
        super(topic, name);
        this.retention = retention;
    }

    @Override
    public List<Outgoing> onPoll(List<Received<M>> messages) {
        return super.onPoll(
                messages.stream().filter(it -> retention.retainsEmailsOf(it.time())).toList());
    }
}
