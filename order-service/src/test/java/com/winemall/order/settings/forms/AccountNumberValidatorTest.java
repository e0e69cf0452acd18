package com.winemall.order.settings.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.InitialSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountNumberValidatorTest {

    @ParameterizedTest
    @CsvSource({
        "DE89 3704 0044 0532 0130 00, false",
        "IBAN: fr14 2004 1010 0505 0001 3m02 606, false",
        "MA64 0115 1900 0001 2050 0053 4921, false",
        "110-123-456789, false",
        "Sort code 12-34-56 account 12345678, false",
        "DE89 3704 0044 0532 0130 01, true",
        "DE89 3704 0044 0532 0130, true",
        "DF89 3704 0044 0532 0130 00, true",
        "DE89 3704 0044 0532 0130 00 COBADEFFXXX, true"
    })
    void only_a_number_that_begins_like_an_iban_has_to_be_one(String number, boolean isWrong) {
        assertThat(AccountNumberValidator.isInvalidIban(number)).isEqualTo(isWrong);
    }

    @Test
    void a_wrong_iban_that_has_not_passed_the_form_stops_the_start() {
        var settings =
                InitialSettings.of(
                        Map.of(
                                "winemall.payment-methods.account.bank", "Bank",
                                "winemall.payment-methods.account.number", "DE89370400440532013001",
                                "winemall.payment-methods.account.holder", "Cave"));

        assertThatThrownBy(new AccountNumberValidator(() -> settings)::requireValidIban)
                .hasMessage("winemall.payment-methods.account.number is not a valid IBAN");
    }
}
