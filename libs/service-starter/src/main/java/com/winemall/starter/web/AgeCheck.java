package com.winemall.starter.web;

import com.winemall.tokens.AdultsOnly;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Decides what needs a proof of age. Each method that requires it throws a [ProblemException] with
/// the code `ADULT_CHECK_REQUIRED`.
@ConfigurationProperties("winemall.shop")
public record AgeCheck(@DefaultValue("OFF") AdultsOnly adultCheck) {

    private static final String ADVICE = "Identify yourself, then refresh your access token";

    public boolean allowsOrdering(boolean isAdult) {
        return isAdult || adultCheck == AdultsOnly.OFF;
    }

    /// For a customer who orders or enters a sale event.
    public void requireForOrdering(Caller caller) {
        requireForOrdering(caller.adult(), ADVICE);
    }

    /// For an order that does not come in a request of its customer.
    public void requireForOrdering(boolean isAdult, String detail) {
        if (!allowsOrdering(isAdult)) {
            throw new ProblemException(CommonProblem.ADULT_CHECK_REQUIRED, detail);
        }
    }

    /// For wines, sale events and coupon campaigns. Staff may see what they sell.
    public void requireForCatalogue(Caller caller) {
        if (adultCheck == AdultsOnly.ACCESS && !caller.adult() && !caller.isStaff()) {
            throw new ProblemException(CommonProblem.ADULT_CHECK_REQUIRED, ADVICE);
        }
    }
}
