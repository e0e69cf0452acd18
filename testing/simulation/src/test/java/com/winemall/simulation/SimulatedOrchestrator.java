package com.winemall.simulation;

import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Decision;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaMessage;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.orchestrator.saga.SagaMessage.ReplyReceived;
import com.winemall.orchestrator.saga.SagaMessage.Timeout;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Stores sagas and sends messages around the real [Decider].
final class SimulatedOrchestrator implements SimulatedService {

    private final Network network;
    private final Duration skew;

    private final Decider decider;
    private final Map<OrderId, Saga> sagas = new HashMap<>();
    private final Set<OrderId> cancelledByOperator = new HashSet<>();

    private final SimulatedStock stock;
    private final SimulatedCoupons coupons;
    private final SimulatedOrders orders;

    SimulatedOrchestrator(
            Network network,
            Duration skew,
            Decider decider,
            SimulatedStock stock,
            SimulatedCoupons coupons,
            SimulatedOrders orders) {
        this.network = network;
        this.skew = skew;

        this.decider = decider;
        this.stock = stock;
        this.coupons = coupons;
        this.orders = orders;
    }

    @Override
    public String name() {
        return "orchestrator";
    }

    @Override
    public Following handle(Message message) {
        var following = Following.nothing();
        SagaMessage sagaMessage =
                switch (message) {
                    case SagaReply reply -> new ReplyReceived(reply);
                    case OrderEvent event -> new EventReceived(event);
                    default -> throw new Violation("the orchestrator got " + message);
                };
        var saga = sagas.get(sagaMessage.orderId());
        if (saga == null) {
            if (message instanceof OrderPlaced order) {
                commit(decider.start(order, now())).forEach(sent -> following.then(to(sent), sent));
            }
            // Treated as lost: the sender retries it.
            return following;
        }
        decide(saga, sagaMessage).forEach(sent -> following.then(to(sent), sent));
        return following;
    }

    Following tick() {
        var watermark = now().minus(network.watermarkLag());
        var following = Following.nothing();
        for (var saga : List.copyOf(sagas.values())) {
            if (saga.dueAt() != null && !saga.dueAt().isAfter(watermark)) {
                decide(saga, new Timeout(saga.orderId()))
                        .forEach(sent -> following.throughOutbox(to(sent), sent));
            }
        }
        return following;
    }

    Following operate(OrderId order, OperatorAction action) {
        var following = Following.nothing();
        var saga = sagas.get(order);
        if (saga != null) {
            network.log("operator", action, order);
            decide(saga, new OperatorRequest(order, action, "operator", "trying", null))
                    .forEach(sent -> following.throughOutbox(to(sent), sent));
            if (action == OperatorAction.CANCEL && !saga.equals(sagas.get(order))) {
                cancelledByOperator.add(order);
            }
        }
        return following;
    }

    /// Whether an operator has cancelled it.
    boolean wasCancelledByOperator(OrderId order) {
        return cancelledByOperator.contains(order);
    }

    Collection<Saga> sagas() {
        return sagas.values();
    }

    private List<Message> decide(Saga saga, SagaMessage message) {
        return commit(decider.decide(saga, message, now()));
    }

    private List<Message> commit(Decision decision) {
        if (decision.changed()) {
            sagas.put(decision.saga().orderId(), decision.saga());
            network.log("saga", decision.saga().orderId(), "→", decision.saga().state());
        }
        return decision.messages();
    }

    private SimulatedService to(Message message) {
        return switch (message) {
            case ProductCommand _ -> stock;
            case CouponCommand _ -> coupons;
            case OrderOutcome _ -> orders;
            default -> throw new Violation("the orchestrator sends " + message);
        };
    }

    private Instant now() {
        return network.now().plus(skew);
    }
}
