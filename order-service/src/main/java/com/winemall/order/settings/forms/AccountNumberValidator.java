package com.winemall.order.settings.forms;

import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.payment.BankAccount;
import org.apache.commons.validator.routines.IBANValidator;
import org.apache.commons.validator.routines.checkdigit.IBANCheckDigit;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Checks the number of the merchant's bank account.
@Component
class AccountNumberValidator {

    private final CurrentSettings settings;

    AccountNumberValidator(CurrentSettings settings) {
        this.settings = settings;
    }

    /// Returns whether the number begins like an IBAN (ISO 13616), with two letters and two digits,
    /// but is none. Domestic numbers, such as those of Korea, have no common check.
    static boolean isInvalidIban(String number) {
        var plain = BankAccount.electronic(number);
        if (!plain.matches("[A-Z]{2}\\d{2}.*")) {
            return false;
        }
        var registry = IBANValidator.getInstance();
        // Some countries, such as Morocco, use IBANs without being in the registry.
        return registry.hasValidator(plain)
                ? !registry.isValid(plain)
                : !IBANCheckDigit.IBAN_CHECK_DIGIT.isValid(plain);
    }

    /// A number from the properties has not passed the form, and no customer could pay to it.
    ///
    /// @throws InvalidSettingException if the shop would ask for transfers to an invalid IBAN
    @EventListener(ApplicationStartedEvent.class)
    void requireValidIban() {
        var account = settings.get().paymentMethods().account();
        if (account != null && isInvalidIban(account.number())) {
            throw new InvalidSettingException(
                    "winemall.payment-methods.account.number",
                    "is not a valid IBAN",
                    "Correct it, or remove the account's properties and enter it in the console");
        }
    }
}
