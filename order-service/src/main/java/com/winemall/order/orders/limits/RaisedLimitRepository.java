package com.winemall.order.orders.limits;

import com.winemall.contracts.CustomerId;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// The limits of unpaid bottles that the merchant has raised for single customers.
@Component
public class RaisedLimitRepository {

    private final UnpaidLimitRepository limits;
    private final UnpaidOrderRepository unpaid;
    private final TransactionOperations transaction;

    RaisedLimitRepository(
            UnpaidLimitRepository limits,
            UnpaidOrderRepository unpaid,
            TransactionOperations transaction) {
        this.limits = limits;
        this.unpaid = unpaid;
        this.transaction = transaction;
    }

    /// Returns empty if the shop's limit applies to the customer.
    public Optional<RaisedLimit> of(CustomerId customer) {
        return limits.findOneByCustomerId(customer.value()).map(UnpaidLimit::limit);
    }

    /// The customer's lock keeps two requests from both inserting the row.
    public void set(CustomerId customer, RaisedLimit limit) {
        transaction.executeWithoutResult(_ -> {
            unpaid.lock(Set.of(customer));
            limits.save(new UnpaidLimit(customer, limit));
        });
    }

    public void remove(Collection<CustomerId> customers) {
        limits.deleteAllByIdInBatch(customers.stream().map(CustomerId::value).toList());
    }

    /// A customer-specific limit on unpaid bottles.
    ///
    /// @param bottlesMax the maximum number of bottles across the customer's unpaid orders; the
    ///   shop's limit applies if it is higher
    /// @param setBy the name of the administrator who set the limit
    /// @param setAt when the limit was set
    public record RaisedLimit(int bottlesMax, String setBy, Instant setAt) {}
}
