package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.settings.payment.BankAccount;
import java.util.Currency;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferInstructionsTest {

    private static final OrderId ORDER =
            new OrderId(UUID.fromString("0199a0b0-0000-7000-8000-00007f50d1a6"));
    private static final String IBAN = "FR1420041010050500013M02606";

    @ParameterizedTest
    @CsvSource({"EUR, RF17 7F50 D1A6", "CHF, RF17 7F50 D1A6", "KRW, 7F50 D1A6"})
    void a_reference_has_check_digits_except_in_won(String currency, String reference) {
        assertThat(instructions(currency, IBAN, "Cave").reference()).isEqualTo(reference);
    }

    @Test
    void the_qr_code_has_the_lines_of_the_standard_however_the_iban_was_typed() {
        var input = "IBAN fr14 2004 1010 0505 0001 3m02 606";

        assertThat(instructions("EUR", input, "Cave Léon").epcText(123_405))
                .contains(
                        "BCD\n002\n1\nSCT\n\nCave Léon\n%s\nEUR1234.05\n\nRF177F50D1A6"
                                .formatted(IBAN));
    }

    @Test
    void the_name_of_the_holder_is_one_line_of_at_most_seventy_characters() {
        var text = instructions("EUR", IBAN, "Cave\nLéon " + "x".repeat(90)).epcText(1);

        assertThat(text.orElseThrow().lines())
                .hasSize(10)
                .contains("Cave Léon " + "x".repeat(60), "EUR0.01");
    }

    @ParameterizedTest
    @CsvSource({
        "CHF, FR1420041010050500013M02606, 100",
        "EUR, FR1520041010050500013M02606, 100",
        "EUR, 123-456789-01,               100",
        "EUR, FR1420041010050500013M02606, 0",
        "EUR, FR1420041010050500013M02606, 100000000000"
    })
    void only_a_possible_transfer_of_euros_to_an_iban_has_a_qr_code(
            String currency, String account, long amount) {
        assertThat(instructions(currency, account, "Cave").epcText(amount)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "CH9300762011623852957,      'UBS, UBSWCHZH80A',       UBSWCHZH80A",
        "GB29NWBK60161331926819,     NatWest (BIC NWBKGB2L),   NWBKGB2L",
        "GB29NWBK60161331926819,     NatWest Jersey RBOSJESX,  RBOSJESX",
        "NO9386011117947,            DNB,                      ''",
        "CH9300762011623852957,      UBS,",
        "CH9300762011623852957,      ZUERCHER KANTONALBANK,",
        "CH9300762011623852957,      BANQUE MIRABAUD,",
        "TR330006100519786457841326, Ziraat TCZBTR2A,"
    })
    void outside_the_eea_only_a_sepa_account_with_its_bic_has_a_qr_code(
            String iban, String bank, @Nullable String bic) {
        var text = instructions("EUR", new BankAccount(bank, iban, "Cave")).epcText(100);

        assertThat(text.map(it -> it.lines().toList().get(4))).isEqualTo(Optional.ofNullable(bic));
    }

    private static TransferInstructions instructions(
            String currency, String number, String holder) {
        return instructions(currency, new BankAccount("La Banque", number, holder));
    }

    private static TransferInstructions instructions(String currency, BankAccount account) {
        return new TransferInstructions(
                account, new ShopCurrency(Currency.getInstance(currency)), ORDER);
    }
}
