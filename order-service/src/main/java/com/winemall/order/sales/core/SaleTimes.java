package com.winemall.order.sales.core;

import jakarta.validation.constraints.AssertTrue;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// The times of sales. Their settings keep the prefix `winemall.events`.
///
/// @param allotmentLead how long before its start a release requests its allotment
/// @param allotmentRetryDelay after a request for which there were too few units
/// @param answerTimeout after which an unanswered request to product-service is repeated
/// @param openTimeout how long an operator's request to open an event waits
/// @param returnInterval between two checks whether an ended event can return its units
@Validated
@ConfigurationProperties("winemall.events")
public record SaleTimes(
        @DefaultValue("5s") Duration allotmentLead,
        @DefaultValue("30s") Duration allotmentRetryDelay,
        @DefaultValue("5s") Duration answerTimeout,
        @DefaultValue("8s") Duration openTimeout,
        @DefaultValue("1s") Duration returnInterval) {

    /// A request to open an event that has its units already waits for its start.
    @AssertTrue(message = "open-timeout must be longer than allotment-lead")
    boolean isOpeningAwaited() {
        return openTimeout.compareTo(allotmentLead) > 0;
    }
}
