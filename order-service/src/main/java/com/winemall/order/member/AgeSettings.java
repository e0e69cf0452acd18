package com.winemall.order.member;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.AdultsOnly;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The age check for orders that are not placed with the customer's own access token.
@ConfigurationProperties("winemall.shop")
public record AgeSettings(@DefaultValue("OFF") AdultsOnly adultCheck) {

    /// @throws ProblemException `ADULT_CHECK_REQUIRED`
    public void requireAdult(boolean isAdult, String detail) {
        if (!isAdult && adultCheck != AdultsOnly.OFF) {
            throw new ProblemException(CommonProblem.ADULT_CHECK_REQUIRED, detail);
        }
    }
}
