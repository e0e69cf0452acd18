package com.winemall.order.settings.forms;

import com.winemall.settings.payment.OnlineMethod;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the names of online payment methods. Unlike binding to the enum, it can say why a method
/// that Stripe has is not available here.
final class OnlineMethodParser {

    /// Stripe's direct debits, bank transfers and vouchers, whose result takes days.
    private static final Set<String> DELAYED =
            Set.of(
                    "SEPA_DEBIT",
                    "BACS_DEBIT",
                    "ACSS_DEBIT",
                    "AU_BECS_DEBIT",
                    "US_BANK_ACCOUNT",
                    "CUSTOMER_BALANCE",
                    "MULTIBANCO",
                    "BOLETO",
                    "KONBINI",
                    "OXXO");

    private OnlineMethodParser() {}

    /// @return the methods without duplicates, in the order of [OnlineMethod]
    /// @throws ProblemException if a method is too slow or unknown
    static List<OnlineMethod> parse(String field, List<String> names) {
        return names.stream().map(name -> method(field, name)).distinct().sorted().toList();
    }

    private static OnlineMethod method(String field, String name) {
        if (DELAYED.contains(name.toUpperCase(Locale.ROOT))) {
            throw ProblemException.invalid(
                    field,
                    "must not include "
                            + name
                            + ", which is too slow: it takes days to confirm, and stock is held for minutes");
        }
        return Stream.of(OnlineMethod.values())
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        ProblemException.invalid(
                                field, "must be among " + List.of(OnlineMethod.values())));
    }
}
