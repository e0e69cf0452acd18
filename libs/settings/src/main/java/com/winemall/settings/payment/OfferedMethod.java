package com.winemall.settings.payment;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.order.PaymentMethod;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// A payment method enabled for the shop or a sale.
///
/// @param method the payment method
/// @param groupIds the IDs of the customer groups that may use it; empty for all customers
public record OfferedMethod(PaymentMethod method, List<UUID> groupIds) {

    public static OfferedMethod toAll(PaymentMethod method) {
        return new OfferedMethod(method, List.of());
    }

    /// Returns whether this is the same method as the other, for at least the same customers.
    public boolean includes(OfferedMethod other) {
        return method == other.method
                && (groupIds.isEmpty()
                        || (!other.groupIds.isEmpty() && groupIds.containsAll(other.groupIds)));
    }

    public boolean admits(Set<CustomerGroupId> groups) {
        return groupIds.isEmpty() || groups.stream().anyMatch(it -> groupIds.contains(it.value()));
    }
}
