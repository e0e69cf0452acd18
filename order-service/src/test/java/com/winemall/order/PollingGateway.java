package com.winemall.order;

import com.winemall.starter.settings.GatewayPresence;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Stands in for a gateway, without whose polls no deadline runs.
@Component
public final class PollingGateway {

    public volatile boolean isUp = true;

    private final GatewayPresence presence;

    PollingGateway(GatewayPresence presence) {
        this.presence = presence;
    }

    @Scheduled(fixedDelay = 50)
    public void poll() {
        if (isUp) {
            presence.seen();
        }
    }
}
