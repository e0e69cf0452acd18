package com.winemall.settings;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/// The sections that the merchant has saved. Its JSON is the document that order-service publishes.
/// A section that is null was never saved, so its initial value is still in force.
public record SavedSettings(
        long version,
        @Nullable Opening opening,
        @Nullable Look look,
        @Nullable Merchant merchant,
        @Nullable ShopRegion region,
        @Nullable LegalTexts texts,
        @Nullable DeliveryOffer delivery,
        @Nullable PickupOffer pickup,
        @Nullable Vat vat,
        @Nullable TimesToPay timesToPay,
        @Nullable CustomerLimits limits,
        @Nullable AgeRule age,
        @Nullable ShopLanguages languages,
        @JsonProperty("waysToPay") @Nullable PaymentMethods paymentMethods) {

    /// Returns the settings in force.
    public ShopSettings over(ShopSettings initial) {
        return new ShopSettings(
                version,
                requireNonNullElse(opening, initial.opening()),
                requireNonNullElse(look, initial.look()),
                requireNonNullElse(merchant, initial.merchant()),
                requireNonNullElse(region, initial.region()),
                requireNonNullElse(texts, initial.texts()),
                requireNonNullElse(delivery, initial.delivery()),
                requireNonNullElse(pickup, initial.pickup()),
                requireNonNullElse(vat, initial.vat()),
                requireNonNullElse(timesToPay, initial.timesToPay()),
                requireNonNullElse(limits, initial.limits()),
                requireNonNullElse(age, initial.age()),
                requireNonNullElse(languages, initial.languages()),
                requireNonNullElse(paymentMethods, initial.paymentMethods()));
    }
}
