package com.winemall.order.orders.limits;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.RaisedLimitRepository;
import com.winemall.order.orders.UnpaidOrderRepository;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

@Component
class JpaRaisedLimitRepository implements RaisedLimitRepository {

    private final UnpaidLimitRepository limits;
    private final UnpaidOrderRepository unpaid;
    private final TransactionOperations transaction;

    JpaRaisedLimitRepository(
            UnpaidLimitRepository limits,
            UnpaidOrderRepository unpaid,
            TransactionOperations transaction) {
        this.limits = limits;
        this.unpaid = unpaid;
        this.transaction = transaction;
    }

    @Override
    public Optional<RaisedLimit> of(CustomerId customer) {
        return limits.findOneByCustomerId(customer.value()).map(UnpaidLimit::limit);
    }

    /// The customer's lock keeps two requests from both inserting the row.
    @Override
    public void set(CustomerId customer, RaisedLimit limit) {
        transaction.executeWithoutResult(_ -> {
            unpaid.lock(Set.of(customer));
            limits.save(new UnpaidLimit(customer, limit));
        });
    }

    @Override
    public void remove(Collection<CustomerId> customers) {
        limits.deleteAllByIdInBatch(customers.stream().map(CustomerId::value).toList());
    }
}
