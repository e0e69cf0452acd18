package com.winemall.order.live;

import com.winemall.contracts.CustomerId;
import com.winemall.order.fulfilment.checkout.OrderCheckout;
import com.winemall.order.live.Frame.Kind;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.web.OrderView;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The state of an order, a coupon or a position on a waitlist, for one customer's WebSocket
/// connections.
///
/// @param version the version, which increases with every change to the order, campaign or release
public record CustomerUpdate(CustomerId customerId, long version, Frame frame) {

    static CustomerUpdate of(Order order, OrderView view, @Nullable OrderCheckout checkout) {
        return new CustomerUpdate(
                order.customerId(),
                order.version(),
                new Frame(
                        Kind.ORDER,
                        order.id().value(),
                        order.status().name(),
                        order.progress().reason() == null ? null : order.progress().reason().name(),
                        order.progress().position() == null
                                ? null
                                : order.progress().position().longValue(),
                        order.progress().updatedAt(),
                        order.terms().saleId(),
                        view,
                        checkout));
    }

    /// Any change of a position says more than this update, so it has the lowest version.
    static CustomerUpdate entered(EntrantLookup.Entrant entrant, Instant now) {
        return new CustomerUpdate(
                entrant.customerId(),
                0,
                Frame.ofStatus(Kind.ENTRY, entrant.saleId().value(), "ENTERED", now));
    }

    UUID subject() {
        return frame.id();
    }

    /// Returns the frames to send. A backorder gets a second frame with its position.
    List<Frame> frames() {
        boolean isBackorder =
                frame.type() == Kind.ORDER
                        && frame.status().equals(OrderStatus.BACKORDERED.toString())
                        && frame.position() != null;
        return isBackorder
                ? List.of(
                        frame,
                        new Frame(
                                Kind.POSITION,
                                frame.id(),
                                frame.status(),
                                null,
                                frame.position(),
                                frame.at()))
                : List.of(frame);
    }
}
