package com.winemall.settings;

import java.time.ZoneId;

/// One version of everything that the merchant decides (ADR 61). Get it from [CurrentSettings].
///
/// @param version rises with each saved change; 0 for the [InitialSettings]
public record ShopSettings(
        long version,
        Opening opening,
        Look look,
        Merchant merchant,
        ShopRegion region,
        LegalTexts texts,
        DeliveryOffer delivery,
        PickupOffer pickup,
        Vat vat,
        TimesToPay timesToPay,
        CustomerLimits limits,
        AgeRule age) {

    public ConsumerLaw law() {
        return new ConsumerLaw(region.country(), region.zone(), region.withdrawalDays());
    }

    public ShopCurrency currency() {
        return new ShopCurrency(region.currency());
    }

    public ZoneId zone() {
        return region.zone();
    }

    /// Returns these settings with one section replaced. The version stays.
    public ShopSettings with(Section section) {
        return new ShopSettings(
                version,
                section instanceof Opening it ? it : opening,
                section instanceof Look it ? it : look,
                section instanceof Merchant it ? it : merchant,
                section instanceof ShopRegion it ? it : region,
                section instanceof LegalTexts it ? it : texts,
                section instanceof DeliveryOffer it ? it : delivery,
                section instanceof PickupOffer it ? it : pickup,
                section instanceof Vat it ? it : vat,
                section instanceof TimesToPay it ? it : timesToPay,
                section instanceof CustomerLimits it ? it : limits,
                section instanceof AgeRule it ? it : age);
    }
}
