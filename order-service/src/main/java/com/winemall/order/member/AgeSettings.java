package com.winemall.order.member;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.AdultsOnly;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The age check for orders that do not come in a request of the customer's own.
@ConfigurationProperties("winemall.shop")
public record AgeSettings(@DefaultValue("OFF") AdultsOnly adultCheck) {

    public boolean allowsOrdering(boolean isAdult) {
        return isAdult || adultCheck == AdultsOnly.OFF;
    }

    /// @throws ProblemException `ADULT_CHECK_REQUIRED`
    public void requireAdult(boolean isAdult, String detail) {
        if (!allowsOrdering(isAdult)) {
            throw new ProblemException(CommonProblem.ADULT_CHECK_REQUIRED, detail);
        }
    }
}
