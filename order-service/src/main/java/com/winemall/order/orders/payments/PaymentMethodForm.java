package com.winemall.order.orders.payments;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A payment method to offer in the shop or in a sale.
///
/// @param method the payment method: online (`PROVIDER`), at pick-up, or by bank transfer
/// @param groupIds the IDs of the customer groups that can use the method; absent or empty for all
///   customers
public record PaymentMethodForm(
        @NotNull PaymentMethod method, @Nullable @Size(max = 50) List<@NotNull UUID> groupIds) {

    /// @throws ProblemException if a method is named twice, or all methods are limited to groups
    public static List<OfferedMethod> offered(String field, List<PaymentMethodForm> forms) {
        var offered =
                forms.stream()
                        .map(it ->
                                new OfferedMethod(
                                        it.method,
                                        Objects.requireNonNullElse(it.groupIds, List.of())))
                        .toList();
        if (offered.stream().map(OfferedMethod::method).distinct().count() < offered.size()) {
            throw ProblemException.invalid(field, "must name each payment method once");
        }
        if (!offered.isEmpty() && offered.stream().noneMatch(it -> it.groupIds().isEmpty())) {
            throw ProblemException.invalid(field, "must have a payment method for all customers");
        }
        return offered;
    }
}
