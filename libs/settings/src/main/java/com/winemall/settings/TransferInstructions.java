package com.winemall.settings;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.TransferReference;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.payment.BankAccount;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.validator.routines.IBANValidator;

/// How a customer pays an order by transfer. The order's page and its emails both take this from
/// here, so that they cannot differ.
public record TransferInstructions(BankAccount account, ShopCurrency currency, OrderId order) {

    private static final int EPC_NAME_LENGTH_MAX = 70;
    private static final long EPC_CENTS_MAX = 99_999_999_999L;
    private static final Set<String> SEPA_OUTSIDE_EEA =
            Set.of("AD", "AL", "CH", "GB", "GI", "MC", "MD", "ME", "MK", "RS", "SM", "VA");
    private static final Pattern SPACES = Pattern.compile("[\\p{Cc}\\p{Z}]+");

    /// Returns what the customer is to quote. A transfer in won has no field for a reference. It
    /// has only the sender's name, which some banks cut after about ten characters, so the order's
    /// number stands there without check digits.
    public String reference() {
        return isIn("KRW") ? order.number() : TransferReference.of(order).formatted();
    }

    /// Returns the text of the QR code from which a banking app fills in a SEPA transfer
    /// (EPC069-12, version 2). Returns empty unless it is a transfer of euros to a SEPA account. An
    /// account outside the EEA also needs its BIC.
    ///
    /// @param amount the outstanding balance, in minor units
    public Optional<String> epcText(long amount) {
        var iban = BankAccount.electronic(account.number());
        if (!isIn("EUR")
                || amount <= 0
                || amount > EPC_CENTS_MAX
                || !IBANValidator.getInstance().isValid(iban)) {
            return Optional.empty();
        }
        var country = iban.substring(0, 2);
        var bic = ConsumerLaw.isInEuropeanEconomicArea(country) ? Optional.of("") : bicIn(country);
        // The 1 stands for UTF-8. The empty line is the purpose, which is optional.
        return bic.map(it ->
                """
                BCD
                002
                1
                SCT
                %s
                %s
                %s
                EUR%s

                %s\
                """
                        .formatted(
                                it,
                                beneficiary(),
                                iban,
                                BigDecimal.valueOf(amount, 2).toPlainString(),
                                TransferReference.of(order).electronic()));
    }

    /// Returns the BIC at the end of the bank's name. Its country code tells it from a word in
    /// capitals. The Channel Islands and the Isle of Man have British IBANs.
    private Optional<String> bicIn(String country) {
        if (!SEPA_OUTSIDE_EEA.contains(country)) {
            return Optional.empty();
        }
        var countries = country.equals("GB") ? "GB|GG|IM|JE" : country;
        return Pattern.compile(
                        "\\b([A-Z]{4}(?:%s)[A-Z0-9]{2}(?:[A-Z0-9]{3})?)\\W*$".formatted(countries))
                .matcher(account.bank())
                .results()
                .findFirst()
                .map(it -> it.group(1));
    }

    private String beneficiary() {
        var name = SPACES.matcher(account.holder()).replaceAll(" ").strip();
        int length = Math.min(name.codePointCount(0, name.length()), EPC_NAME_LENGTH_MAX);
        return name.substring(0, name.offsetByCodePoints(0, length)).strip();
    }

    private boolean isIn(String currencyCode) {
        return currency.currency().getCurrencyCode().equals(currencyCode);
    }
}
