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

    /// Checks a customer who places an order or enters a sale.
    public void requireForOrdering(Caller caller) {
        requireForOrdering(caller.adult(), ADVICE);
    }

    /// Checks the customer of an order that is not placed by that customer's own request.
    public void requireForOrdering(boolean isAdult, String detail) {
        if (!allowsOrdering(isAdult)) {
            throw new ProblemException(CommonProblem.ADULT_CHECK_REQUIRED, detail);
        }
    }

    /// Checks a caller who wants to see wines, sales or coupon campaigns. Staff need no proof of
    /// age for that.
    public void requireForCatalogue(Caller caller) {
        if (adultCheck == AdultsOnly.ACCESS && !caller.adult() && !caller.isStaff()) {
            throw new ProblemException(CommonProblem.ADULT_CHECK_REQUIRED, ADVICE);
        }
    }
}
