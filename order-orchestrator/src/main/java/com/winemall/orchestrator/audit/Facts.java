package com.winemall.orchestrator.audit;

import com.winemall.orchestrator.audit.Fact.Balance;
import com.winemall.orchestrator.audit.Fact.LiveHold;
import com.winemall.orchestrator.audit.Fact.LiveRedemption;
import com.winemall.orchestrator.audit.Fact.OrderEmails;
import com.winemall.orchestrator.audit.Fact.OrderFact;
import com.winemall.orchestrator.audit.Fact.SagaFact;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// All facts about one order. Services are queried sequentially, so this is not a consistent
/// snapshot.
record Facts(UUID orderId, Map<FactSource, Fact> others, @Nullable SagaFact saga) {

    @Nullable OrderFact order() {
        return (OrderFact) others.get(FactSource.ORDERS);
    }

    @Nullable Balance balance() {
        return (Balance) others.get(FactSource.BALANCES);
    }

    @Nullable LiveHold hold() {
        return (LiveHold) others.get(FactSource.HOLDS);
    }

    @Nullable LiveRedemption redemption() {
        return (LiveRedemption) others.get(FactSource.COUPONS);
    }

    @Nullable OrderEmails emails() {
        return (OrderEmails) others.get(FactSource.EMAILS);
    }

    boolean isPaid() {
        var order = order();
        return order != null && order.isPaid();
    }

    boolean areOlderThan(Instant moment) {
        return (saga == null || saga.since().isBefore(moment))
                && others.values().stream().allMatch(fact -> fact.since().isBefore(moment));
    }

    Facts only(Set<FactSource> sources) {
        Map<FactSource, Fact> some = new EnumMap<>(others);
        some.keySet().retainAll(sources);
        return new Facts(orderId, some, saga);
    }
}
