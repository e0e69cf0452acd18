package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;

/// Decides who may take part in a sale event, before admission.
public interface Eligibility {

    /// Always gives the same answer for a customer and an event.
    boolean isEligible(CustomerId customer, EventId event);
}
