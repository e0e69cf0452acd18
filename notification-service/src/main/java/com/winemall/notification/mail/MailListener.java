package com.winemall.notification.mail;

import com.winemall.contracts.Message;
import com.winemall.contracts.topic.Topic;
import com.winemall.starter.messaging.BatchListener;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.Received;
import java.util.List;

/// A listener that writes mails. The row of a mail is what keeps it from being written twice, so a
/// message is skipped if it is so old that its mail may have been deleted.
public abstract class MailListener<M extends Message> extends BatchListener<M> {

    private final MailRetention retention;

    protected MailListener(Topic<M> topic, String name, MailRetention retention) {
        super(topic, name);
        this.retention = retention;
    }

    @Override
    public List<Outgoing> onPoll(List<Received<M>> poll) {
        return super.onPoll(poll.stream().filter(it -> retention.keepsMailsOf(it.time())).toList());
    }
}
