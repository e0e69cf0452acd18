package com.winemall.order.settings.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.payment.OnlineMethod;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnlineMethodParserTest {

    @Test
    void each_method_is_kept_once_and_in_a_fixed_order() {
        assertThat(OnlineMethodParser.parse("methods", List.of("IDEAL", "CARD", "IDEAL")))
                .containsExactly(OnlineMethod.CARD, OnlineMethod.IDEAL);
    }

    @ParameterizedTest
    @CsvSource({"SEPA_DEBIT, too slow", "sepa_debit, too slow", "BLIK, must be among"})
    void a_method_that_cannot_work_is_rejected_with_its_field_and_reason(
            String name, String reason) {
        assertThatThrownBy(() -> OnlineMethodParser.parse("value.methods", List.of("CARD", name)))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it ->
                                assertThat(String.valueOf(it.document("/").getProperties()))
                                        .contains("value.methods", reason));
    }
}
