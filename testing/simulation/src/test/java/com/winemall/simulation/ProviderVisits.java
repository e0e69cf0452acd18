package com.winemall.simulation;

import static com.winemall.simulation.World.require;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.GracePeriod;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.product.stock.core.Hold.State;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Tracks the customers who leave for 3-D Secure or a payment window, and checks the invariants of
/// the grace period.
final class ProviderVisits {

    private final Network network;
    private final SimulatedOrders orders;
    private final SimulatedProvider provider;
    private final SimulatedStock stock;
    private final Map<OrderId, Long> totalsAtLeaving = new HashMap<>();
    private final Map<OrderId, Instant> graceEnds = new HashMap<>();
    private final Map<OrderId, Approval> approvals = new HashMap<>();

    /// A declined card in another tab ends the visit, and with it the lookup at the deadline.
    private final Set<OrderId> declined = new HashSet<>();

    ProviderVisits(
            Network network,
            SimulatedOrders orders,
            SimulatedProvider provider,
            SimulatedStock stock) {
        this.network = network;
        this.orders = orders;
        this.provider = provider;
        this.stock = stock;
    }

    /// @return false if the customer has left before
    boolean leaves(Order order) {
        return totalsAtLeaving.putIfAbsent(order.id(), order.total()) == null;
    }

    boolean hasLeft(OrderId id) {
        return totalsAtLeaving.containsKey(id);
    }

    /// @param prefersImmediate whether the customer has chosen an immediate method, which takes the
    ///   total that the order had when the customer left
    void approves(Order order, boolean returns, boolean prefersImmediate) {
        boolean isUnpaid = order.status() == OrderStatus.NOTPAYED;
        long totalAtLeaving = totalsAtLeaving.get(order.id());
        boolean isImmediate =
                prefersImmediate
                        && isUnpaid
                        && order.offlinePayment() == null
                        && totalAtLeaving > 0
                        && order.total() > 0
                        && provider.approveImmediate(order.id(), totalAtLeaving);
        var approval =
                new Approval(
                        timingOf(order),
                        isImmediate ? totalAtLeaving : order.total(),
                        returns,
                        isUnpaid,
                        isImmediate);
        network.log("customer approves", order.id(), approval);
        approvals.put(order.id(), approval);
        if (!isImmediate) {
            provider.approve(order.id(), order.total());
        }
    }

    private String timingOf(Order order) {
        if (!orders.now().isBefore(deadlineOf(order))) {
            return "after";
        }
        return graceEnds.containsKey(order.id()) ? "during" : "before";
    }

    /// Returns the latest time at which the customer may pay. An order to be paid at pick-up or by
    /// transfer gets no grace period.
    Instant deadlineOf(Order order) {
        var due = order.deadline().paymentDueAt();
        boolean getsGrace = hasLeft(order.id()) && order.offlinePayment() == null;
        var end =
                graceEnds.getOrDefault(order.id(), getsGrace ? due.plus(GracePeriod.LENGTH) : due);
        return end.isAfter(due) ? end : due;
    }

    void check(Order order) {
        var payment = orders.paymentOf(order.id());
        if (hasLeft(order.id())
                && !order.deadline().isCustomerAtProvider()
                && payment != null
                && "declined".equals(payment.lastError())) {
            declined.add(order.id());
        }
        var end = order.deadline().graceEndsAt();
        if (end != null) {
            var first =
                    graceEnds.computeIfAbsent(
                            order.id(),
                            _ ->
                                    order.stateBefore()
                                            .deadline()
                                            .paymentDueAt()
                                            .plus(GracePeriod.LENGTH));
            require(!end.isAfter(first), order.id(), "got a longer or second grace period");
        }
        if (hasLeft(order.id())
                && order.status() == OrderStatus.TIMEOUT
                && order.stateBefore().progress().status() != OrderStatus.TIMEOUT) {
            checkExpiry(order);
        }
    }

    private void checkExpiry(Order order) {
        var id = order.id();
        var approval = approvals.get(id);
        if (approval == null) {
            require(
                    !orders.now().isBefore(deadlineOf(order))
                            || !(stock.stateOf(id) instanceof State.Held),
                    id,
                    "expired while its customer was at the provider");
        } else if (approval.wasUnpaid
                && approval.amount == order.total()
                && !declined.contains(id)) {
            var error = orders.paymentOf(id).lastError();
            require(
                    SimulatedProvider.isOutage(error) || Unknown.PROCESSING.reason().equals(error),
                    id,
                    "expired although the provider had its money");
        }
    }

    Stream<String> endings() {
        return approvals.entrySet().stream()
                .map(it -> it.getValue().ending(orders.get(it.getKey())));
    }

    /// @param wasUnpaid whether the order was NOTPAYED, so that its final lookup was still to come
    private record Approval(
            String timing, long amount, boolean returns, boolean wasUnpaid, boolean isImmediate) {

        String ending(Order order) {
            if (isImmediate) {
                return order.status() + " after processing";
            }
            return "%s, approved %s the grace period%s"
                    .formatted(order.status(), timing, returns ? "" : ", tab closed");
        }
    }
}
