package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Refuses a share of all customers, different ones for each event.
@Component
class SimulatedEligibility implements Eligibility {

    private final double refused;

    SimulatedEligibility(EntrySettings settings) {
        this.refused = settings.simulatedIneligibleRate();
    }

    @Override
    public boolean isEligible(CustomerId customer, EventId event) {
        return refused == 0 || lot(customer.value(), event.value()) >= refused;
    }

    /// A number from 0 to 1 that follows from the two ids.
    private static double lot(UUID customer, UUID event) {
        return new SplittableRandom(Objects.hash(customer, event)).nextDouble();
    }
}
