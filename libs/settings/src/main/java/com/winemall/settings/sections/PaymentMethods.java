package com.winemall.settings.sections;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.settings.payment.BankAccount;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.settings.payment.OnlineMethod;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The payment method settings.
///
/// @param offered the enabled payment methods
/// @param onlineMethods the methods that online payment offers if the provider is Stripe
/// @param atPickupWithin how long stock is reserved for payment at pick-up, as an ISO 8601 duration
/// @param transferWithin the time for a bank transfer, as an ISO 8601 duration. From one day on, it
///   counts banking days, and one more is added
/// @param account the bank account for transfers; retained when transfers are disabled, because
///   earlier orders may still await payment
/// @param accountSuspended true from a data loss until an administrator confirms or replaces the
///   account, which may be a former one; otherwise absent
public record PaymentMethods(
        List<OfferedMethod> offered,
        List<OnlineMethod> onlineMethods,
        @Setting(
                        initial = "3d",
                        min = "1m",
                        max = "14d",
                        required = true,
                        property = "winemall.payment-methods.at-pickup-within")
                Duration atPickupWithin,
        @Setting(
                        initial = "2d",
                        min = "1m",
                        max = "14d",
                        required = true,
                        property = "winemall.payment-methods.transfer-within")
                Duration transferWithin,
        @Nullable BankAccount account,
        @Nullable Boolean accountSuspended)
        implements Section {

    /// Returns the account that customers may be asked to pay into.
    public @Nullable BankAccount payableAccount() {
        return hasSuspendedAccount() ? null : account;
    }

    public boolean hasSuspendedAccount() {
        return Boolean.TRUE.equals(accountSuspended);
    }

    public boolean offers(PaymentMethod method) {
        return offered.stream().anyMatch(it -> it.method() == method);
    }

    /// Returns the online methods that can charge this currency, or cards if none of them can.
    ///
    /// @param currency the ISO 4217 code
    public List<OnlineMethod> onlineMethodsIn(String currency) {
        var usable = onlineMethods.stream().filter(it -> it.supports(currency)).toList();
        return usable.isEmpty() ? List.of(OnlineMethod.CARD) : usable;
    }

    /// Returns the payment window of an offline method. [TimesToPay] has that of the provider.
    public Duration timeFor(PaymentMethod method) {
        return switch (method) {
            case AT_PICKUP -> atPickupWithin;
            case TRANSFER -> transferWithin;
            case PROVIDER -> throw new IllegalArgumentException("PROVIDER has no time of its own");
        };
    }
}
