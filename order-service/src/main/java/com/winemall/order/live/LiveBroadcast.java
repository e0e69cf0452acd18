package com.winemall.order.live;

import com.winemall.starter.notifications.NotificationListener;
import com.winemall.starter.notifications.PostgresNotifications;
import java.util.Collection;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Sends updates to the instances that feed the customers' pages. A lost one is not repeated;
/// clients get the current state when they connect.
@Component
public class LiveBroadcast implements NotificationListener {

    private static final String CHANNEL = "news";

    private final PostgresNotifications notifications;
    private final Feeds feeds;
    private final JsonMapper json = JsonMapper.builder().build();

    LiveBroadcast(PostgresNotifications notifications, Feeds feeds) {
        this.notifications = notifications;
        this.feeds = feeds;
    }

    /// Takes effect with the commit of the transaction under way.
    public void announce(Collection<CustomerUpdate> updates) {
        notifications.send(CHANNEL, updates.stream().map(json::writeValueAsString).toList());
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String notice) {
        feeds.send(json.readValue(notice, CustomerUpdate.class));
    }
}
