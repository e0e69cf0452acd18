package com.winemall.order.sales.entry;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.starter.security.age.AgeCheck;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.AccountPeriod;
import com.winemall.tokens.Grade;
import com.winemall.tokens.Role;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryValidatorTest {

    /// Neither rejection needs anything but the caller.
    private final EntryValidator validator =
            new EntryValidator(
                    null,
                    null,
                    new SaleGate(new AgeCheck(() -> AdultsOnly.ORDER), null, null, null));

    @ParameterizedTest
    @CsvSource({"false, true, ADULT_CHECK_REQUIRED", "true, false, EMAIL_NOT_CONFIRMED"})
    void an_entry_needs_a_checked_age_and_a_confirmed_address(
            boolean isAdult, boolean isConfirmed, String code) {
        var caller =
                new Caller(
                        new CustomerId(UUID.randomUUID()),
                        "Kim",
                        Set.of(Role.CUSTOMER),
                        isConfirmed,
                        isAdult,
                        Grade.STANDARD,
                        AccountPeriod.UNLIMITED,
                        null,
                        null,
                        Set.of(),
                        false);

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(
                        () -> validator.check(UUID.randomUUID(), caller, null, null, null, null))
                .matches(rejection -> rejection.problem().code().equals(code));
    }
}
