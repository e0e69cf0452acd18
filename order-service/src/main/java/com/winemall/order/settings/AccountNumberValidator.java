package com.winemall.order.settings;

import com.winemall.settings.BankAccount;
import com.winemall.settings.CurrentSettings;
import org.apache.commons.validator.routines.IBANValidator;
import org.apache.commons.validator.routines.checkdigit.IBANCheckDigit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Checks the number of the merchant's bank account (ADR 100).
@Component
class AccountNumberValidator {

    private static final Logger log = LoggerFactory.getLogger(AccountNumberValidator.class);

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

    /// A number from the properties has not passed the form. It does not stop the start, because
    /// the merchant needs the console to correct it.
    @EventListener(ApplicationReadyEvent.class)
    void warnOfInvalidIban() {
        var account = settings.get().paymentMethods().account();
        if (account != null && isInvalidIban(account.number())) {
            log.warn("the IBAN for transfers is not valid; correct it in the console's settings");
        }
    }
}
