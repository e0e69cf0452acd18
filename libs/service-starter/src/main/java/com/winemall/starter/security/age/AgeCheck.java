package com.winemall.starter.security.age;

import com.winemall.settings.law.AdultsOnly;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.function.Supplier;

/// Enforces age verification. A failed check throws a [ProblemException] with the code
/// `ADULT_CHECK_REQUIRED`.
public record AgeCheck(Supplier<AdultsOnly> adultCheck) {

    private static final String ADVICE = "Verify your age, then refresh your access token";

    public boolean allowsOrdering(boolean isAdult) {
        return isAdult || adultCheck.get() == AdultsOnly.OFF;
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
        if (adultCheck.get() == AdultsOnly.ACCESS && !caller.adult() && !caller.isStaff()) {
            throw new ProblemException(CommonProblem.ADULT_CHECK_REQUIRED, ADVICE);
        }
    }
}
