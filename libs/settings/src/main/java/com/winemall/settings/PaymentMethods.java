package com.winemall.settings;

import com.fasterxml.jackson.annotation.JsonRootName;
import com.winemall.contracts.PaymentMethod;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The payment methods that the merchant has turned on. [ShopSettings#paymentMethodsFor] tells
/// which of them a customer can use.
///
/// @param atPickupWithin how long the bottles are kept for a customer who pays at pick-up
/// @param transferWithin how long they are kept for a transfer to arrive
/// @param account present if transfers are offered. It stays when they are turned off, because
///   earlier orders may still await theirs.
@JsonRootName("WaysToPay")
public record PaymentMethods(
        List<OfferedMethod> offered,
        @Setting(
                        initial = "3d",
                        min = "1m",
                        max = "14d",
                        required = true,
                        property = "winemall.ways-to-pay.at-pickup-within")
                Duration atPickupWithin,
        @Setting(
                        initial = "2d",
                        min = "1m",
                        max = "14d",
                        required = true,
                        property = "winemall.ways-to-pay.transfer-within")
                Duration transferWithin,
        @Nullable BankAccount account)
        implements Section {

    public boolean offers(PaymentMethod method) {
        return offered.stream().anyMatch(it -> it.method() == method);
    }

    /// Returns the time to pay with an offline method. [TimesToPay] has that of the provider.
    public Duration timeFor(PaymentMethod method) {
        return switch (method) {
            case AT_PICKUP -> atPickupWithin;
            case TRANSFER -> transferWithin;
            case PROVIDER -> throw new IllegalArgumentException("PROVIDER has no time of its own");
        };
    }
}
