package com.winemall.order.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimulatedEligibilityTest {

    private static final int CROWD = 10_000;

    private final List<CustomerId> customers =
            Stream.generate(UuidCreator::getTimeOrderedEpoch)
                    .map(CustomerId::new)
                    .limit(CROWD)
                    .toList();
    private final EventId event = new EventId(UuidCreator.getTimeOrderedEpoch());

    @Test
    void the_configured_share_of_customers_is_refused() {
        var eligibility = refusing(0.1);

        assertThat(refused(eligibility, event)).isCloseTo(CROWD / 10, within(150L));
    }

    @Test
    void the_answer_depends_on_the_customer_and_the_event_only() {
        var eligibility = refusing(0.5);
        var another = new EventId(UuidCreator.getTimeOrderedEpoch());

        assertThat(customers)
                .allMatch(customer ->
                        eligibility.isEligible(customer, event)
                                == refusing(0.5).isEligible(customer, event))
                .anyMatch(customer ->
                        eligibility.isEligible(customer, event)
                                != eligibility.isEligible(customer, another));
    }

    @Test
    void rate_0_refuses_no_customer_and_rate_1_refuses_all() {
        assertThat(refused(refusing(0), event)).isZero();
        assertThat(refused(refusing(1), event)).isEqualTo(CROWD);
    }

    private long refused(Eligibility eligibility, EventId at) {
        return customers.stream().filter(customer -> !eligibility.isEligible(customer, at)).count();
    }

    private static Eligibility refusing(double share) {
        return new SimulatedEligibility(new EntrySettings(share));
    }
}
