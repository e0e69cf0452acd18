package com.winemall.settings;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.WayToPay;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// A way of paying that the shop or a sale has turned on.
///
/// @param groupIds the groups whose members may use it; empty for all customers
public record OfferedWay(WayToPay way, List<UUID> groupIds) {

    public static OfferedWay toAll(WayToPay way) {
        return new OfferedWay(way, List.of());
    }

    /// Returns whether this is the same way as the other, for at least the same customers.
    public boolean includes(OfferedWay other) {
        return way == other.way
                && (groupIds.isEmpty()
                        || (!other.groupIds.isEmpty() && groupIds.containsAll(other.groupIds)));
    }

    boolean admits(Set<CustomerGroupId> groups) {
        return groupIds.isEmpty() || groups.stream().anyMatch(it -> groupIds.contains(it.value()));
    }
}
