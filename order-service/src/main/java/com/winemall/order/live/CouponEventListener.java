package com.winemall.order.live;

import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.coupon.CouponEvent.CouponAssigned;
import com.winemall.contracts.coupon.CouponEvent.CouponRevoked;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlistLeft;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlisted;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.live.Frame.Kind;
import com.winemall.starter.messaging.BatchListener;
import java.time.Clock;
import java.util.List;
import org.springframework.stereotype.Component;

/// Forwards results of coupon claims to the customers' WebSocket connections.
@Component
class CouponEventListener extends BatchListener<CouponEvent> {

    private final LiveBroadcast broadcast;
    private final Clock clock;

    CouponEventListener(LiveBroadcast broadcast, Clock clock) {
        super(Topics.COUPON_EVENTS, "live");
        this.broadcast = broadcast;
        this.clock = clock;
    }

    /// Skips old events, because a topic that is replayed would flood the clients with them.
    @Override
    protected void handle(List<CouponEvent> events) {
        var since = clock.instant().minus(FeedRegistry.RECENT);
        broadcast.publish(
                events.stream()
                        .map(CouponEventListener::update)
                        .filter(update -> update.frame().at().isAfter(since))
                        .toList());
    }

    /// The status is the `outcome` of coupon-service's claim response, `LEFT` or `REVOKED`. The
    /// coupon code is a secret and is left out.
    private static CustomerUpdate update(CouponEvent event) {
        var id = event.campaignId().value();
        var frame =
                switch (event) {
                    case CouponAssigned it -> Frame.ofStatus(Kind.COUPON, id, "ASSIGNED", it.at());
                    case CouponRevoked it -> Frame.ofStatus(Kind.COUPON, id, "REVOKED", it.at());
                    case CouponWaitlisted it ->
                            new Frame(
                                    Kind.POSITION, id, "WAITLISTED", null, it.position(), it.at());
                    case CouponWaitlistLeft it ->
                            Frame.ofStatus(Kind.POSITION, id, "LEFT", it.at());
                };
        return new CustomerUpdate(event.customerId(), event.version(), frame);
    }
}
