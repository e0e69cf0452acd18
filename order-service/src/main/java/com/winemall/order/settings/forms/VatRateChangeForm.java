package com.winemall.order.settings.forms;

import com.winemall.settings.delivery.VatRateChange;
import com.winemall.settings.sections.Vat;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.NotNull;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A VAT rate with a start date, to save.
///
/// @param from the first day on which payments have this rate, in the shop's time zone; in the
///   years 2000 to 2099
/// @param percent the VAT rate, as a percentage of the net price
public record VatRateChangeForm(
        @NotNull LocalDate from,
        @NotNull @DecimalMin("0") @DecimalMax(Vat.PERCENT_MAX) @Digits(integer = 3, fraction = 2)
                BigDecimal percent) {

    static final int COUNT_MAX = 20;

    /// Returns the changes, earliest first.
    ///
    /// @throws ProblemException for a duplicate date, or one such as the year 27
    public static List<VatRateChange> changes(String field, List<VatRateChangeForm> forms) {
        var days = forms.stream().map(VatRateChangeForm::from).distinct().toList();
        if (days.size() < forms.size() || days.stream().anyMatch(it -> it.getYear() / 100 != 20)) {
            throw ProblemException.invalid(
                    field, "must have different start dates in the years 2000 to 2099");
        }
        return forms.stream()
                .map(it -> new VatRateChange(it.from(), it.percent()))
                .sorted(Comparator.comparing(VatRateChange::from))
                .toList();
    }

    /// Returns the saved changes, for a request that has none. Such a client means its new rate to
    /// apply from now on, so a saved change would override that rate unnoticed.
    ///
    /// @throws ProblemException if there are saved changes and the rate is a new one
    public static List<VatRateChange> savedChanges(
            String field,
            @Nullable BigDecimal requested,
            @Nullable BigDecimal saved,
            List<VatRateChange> changes) {
        if (!changes.isEmpty()
                && (requested == null || saved == null || requested.compareTo(saved) != 0)) {
            throw ProblemException.invalid(
                    field,
                    "has rates with a start date, so it must be changed together with its changes");
        }
        return changes;
    }
}
