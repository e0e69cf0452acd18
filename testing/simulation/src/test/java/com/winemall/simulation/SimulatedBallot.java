package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.core.ballot.Ballot;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.ballot.WonOrder;
import com.winemall.order.sales.core.rules.InMemoryBallotRecordRepository;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/// The tables of a ballot in memory, with the changes that only the simulation tracks. It never has
/// unnotified winners, because the email to a winner leaves at once.
final class SimulatedBallot extends InMemoryBallotRecordRepository {

    /// The accounts that staff have changed since the list closed.
    final Set<CustomerId> changedByStaff = new HashSet<>();

    /// As the table `won_order_change`.
    boolean hasOrderChanges;

    SimulatedBallot(Function<BallotLot, WonOrder> orderOf) {
        super(orderOf);
    }

    @Override
    public void create() {
        store(Ballot.NEW);
    }

    @Override
    public void deleteOrderChanges() {
        hasOrderChanges = false;
    }
}
