package com.winemall.gateway.pages;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.PaymentMethod;
import com.winemall.settings.AdultsOnly;
import com.winemall.settings.OfferedMethod;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.TrialMode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Who sells, and under which terms.
///
/// @param name the seller's legal name
/// @param shopName what customers call the shop
/// @param logo the path of the logo
/// @param accent the merchant's colour as `#rrggbb`
/// @param colours the CSS custom properties that follow from `accent`, adjusted for contrast
/// @param intro a few lines for the first page
/// @param picture the path of a picture for the first page
/// @param open false until the merchant has opened the shop
/// @param languages those that the shop offers, the main one first
/// @param zone the time zone in which the pages show times
/// @param country the seller's country, in two letters; the pages mention Korean rules only if it
///   is Korea
/// @param withdrawalDays the number of days within which a customer can give wine back
/// @param pricePerLitre whether each price of a wine is also shown per litre
/// @param ageToConfirm the age that buyers confirm to have reached; absent if an agency checks it
/// @param currency its ISO 4217 code
/// @param currencyDigits the number of decimals of the currency; all amounts are in its minor unit
/// @param trial whether the shop is in trial mode, in which no order is shipped
/// @param terms the version in force
/// @param privacy the version in force
/// @param waysToPay those that the merchant has turned on; a customer or a sale may have fewer
/// @param invoices whether a payment gets an invoice; absent if the shop has never issued any
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record ShopView(
        @Nullable String name,
        @Nullable String representative,
        @Nullable String address,
        @Nullable String phone,
        @Nullable String email,
        @Nullable String businessNumber,
        @Nullable String mailOrderNumber,
        @JsonInclude(ALWAYS) String country,
        @JsonInclude(ALWAYS) int withdrawalDays,
        @JsonInclude(ALWAYS) boolean pricePerLitre,
        @Nullable Integer ageToConfirm,
        @JsonInclude(ALWAYS) String currency,
        @JsonInclude(ALWAYS) int currencyDigits,
        @JsonInclude(ALWAYS) boolean trial,
        @JsonInclude(ALWAYS) String terms,
        @JsonInclude(ALWAYS) String privacy,
        List<Language> languages,
        @JsonInclude(ALWAYS) String shopName,
        @Nullable String logo,
        @Nullable String accent,
        @Nullable Map<String, String> colours,
        @Nullable LocalizedText intro,
        @Nullable String picture,
        @JsonInclude(ALWAYS) boolean open,
        @JsonInclude(ALWAYS) String zone,
        List<PaymentMethod> waysToPay,
        @Nullable Boolean invoices) {

    static ShopView of(ShopSettings settings, TrialMode trial, String terms, String privacy) {
        var merchant = settings.merchant();
        var region = settings.region();
        var look = settings.look();
        var invoices = settings.invoices();
        return new ShopView(
                merchant.name(),
                merchant.representative(),
                merchant.address(),
                merchant.phone(),
                merchant.email(),
                merchant.businessNumber(),
                merchant.mailOrderNumber(),
                region.country(),
                region.withdrawalDays(),
                settings.law().demandsPricePerLitre(),
                settings.age().adultCheck() == AdultsOnly.OFF ? settings.law().minimumAge() : null,
                region.currency().getCurrencyCode(),
                settings.currency().digits(),
                trial.trial(),
                terms,
                privacy,
                settings.offeredLanguages(),
                look.name(),
                look.logoPath(),
                look.accent(),
                look.accent() == null ? null : look.palette().customProperties(),
                look.intro(),
                look.picturePath(),
                settings.opening().open(),
                region.zone().getId(),
                settings.paymentMethods().offered().stream().map(OfferedMethod::method).toList(),
                invoices.firstEnabledAt().map(_ -> invoices.enabled()).orElse(null));
    }
}
