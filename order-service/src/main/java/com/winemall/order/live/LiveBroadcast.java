package com.winemall.order.live;

import com.winemall.starter.database.pubsub.ChannelListener;
import com.winemall.starter.database.pubsub.PostgresPubSub;
import java.util.Collection;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Sends updates to all instances, which forward them to the customers' WebSocket connections. A
/// lost update is not resent; [FeedRegistry#resync] makes the clients fetch the current state.
@Component
public class LiveBroadcast implements ChannelListener {

    private static final String CHANNEL = "live_update";

    private final PostgresPubSub notifications;
    private final FeedRegistry feeds;
    private final JsonMapper json = JsonMapper.builder().build();

    LiveBroadcast(PostgresPubSub notifications, FeedRegistry feeds) {
        this.notifications = notifications;
        this.feeds = feeds;
    }

    /// Sends the updates after the current transaction has committed.
    public void publish(Collection<CustomerUpdate> updates) {
        notifications.sendAfterCommit(
                CHANNEL, updates.stream().map(json::writeValueAsString).toList());
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String payload) {
        feeds.send(json.readValue(payload, CustomerUpdate.class));
    }
}
