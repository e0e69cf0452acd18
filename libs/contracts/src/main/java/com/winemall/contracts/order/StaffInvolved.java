package com.winemall.contracts.order;

import com.winemall.contracts.Message;
import java.time.Instant;
import java.util.UUID;

/// A staff member or an API key changed something about an order or a customer.
///
/// @param subjectId the ID of the order or the customer
public record StaffInvolved(UUID subjectId, Instant at) implements Message {

    @Override
    public String key() {
        return subjectId.toString();
    }
}
