package com.winemall.contracts.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransferReferenceTest {

    private static final TransferReference REFERENCE =
            TransferReference.of(
                    new OrderId(UUID.fromString("0199a0b0-0000-7000-8000-00007f50d1a6")));

    @Test
    void a_reference_is_the_number_of_its_order_after_check_digits() {
        assertThat(REFERENCE.formatted()).isEqualTo("RF17 7F50 D1A6");
        assertThat(REFERENCE.electronic()).isEqualTo("RF177F50D1A6");
    }

    /// Leading zeros do not change the check digits, so these are the published examples
    /// `RF712348231` and `RF741`.
    @ParameterizedTest
    @CsvSource({"02348231, RF7102348231", "00000001, RF7400000001", "00000007, RF0900000007"})
    void the_check_digits_are_those_of_iso_11649(String number, String reference) {
        assertThat(new TransferReference(number).electronic()).isEqualTo(reference);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RF177F50D1A6",
                "rf17 7f50 d1a6",
                "Commande RF17-7F50-D1A6, merci",
                "MARTIN RF17 7F5\r\n0 D1A6 VIN",
                "SVWZ+DUSSELDORF12RF177F50D1A62027",
                "ＲＦ１７ ７Ｆ５０ Ｄ１Ａ６",
                "RF177F50D1A6 / RF17 7F50 D1A6"
            })
    void a_reference_is_found_in_the_text_of_a_bank(String text) {
        assertThat(TransferReference.in(text)).containsExactly(REFERENCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7F50 D1A6", "RF71 7F50 D1A6", "RF17 7F50 D16A", "RF17 7F50 D1A"})
    void a_mistyped_reference_is_not_found(String text) {
        assertThat(TransferReference.in(text)).isEmpty();
    }

    @Test
    void one_transfer_can_name_several_orders() {
        assertThat(TransferReference.in("RF17 7F50 D1A6 et RF74 0000 0001"))
                .containsExactly(REFERENCE, new TransferReference("00000001"));
    }

    @Test
    void a_search_for_orders_finds_the_number_in_a_reference() {
        assertThat(OrderId.numbersIn(REFERENCE.formatted())).contains(REFERENCE.orderNumber());
    }
}
