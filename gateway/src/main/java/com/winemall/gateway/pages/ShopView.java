package com.winemall.gateway.pages;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.Merchant;
import com.winemall.settings.ShopCurrency;
import com.winemall.settings.Trial;
import org.jspecify.annotations.Nullable;

/// Who sells, and under which terms.
///
/// @param country the seller's country, in two letters; the pages mention Korean rules only if it
///   is Korea
/// @param withdrawalDays the number of days within which a customer can give wine back
/// @param currency its ISO 4217 code
/// @param currencyDigits the number of decimals of the currency; all amounts are in its minor unit
/// @param trial whether the shop is in trial mode, in which no order is shipped
/// @param terms the version in force
/// @param privacy the version in force
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record ShopView(
        @Nullable String name,
        @Nullable String representative,
        @Nullable String address,
        @Nullable String phone,
        @Nullable String email,
        @Nullable String businessNumber,
        @Nullable String mailOrderNumber,
        String country,
        int withdrawalDays,
        String currency,
        int currencyDigits,
        boolean trial,
        String terms,
        String privacy) {

    static ShopView of(
            Merchant merchant,
            ConsumerLaw law,
            ShopCurrency currency,
            Trial trial,
            String terms,
            String privacy) {
        return new ShopView(
                merchant.name(),
                merchant.representative(),
                merchant.address(),
                merchant.phone(),
                merchant.email(),
                merchant.businessNumber(),
                merchant.mailOrderNumber(),
                law.country(),
                law.withdrawalDays(),
                currency.currency().getCurrencyCode(),
                currency.digits(),
                trial.trial(),
                terms,
                privacy);
    }
}
