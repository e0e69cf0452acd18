package com.winemall.settings;

import java.time.Instant;
import java.time.ZoneId;

/// The consumer law that the shop sells under.
///
/// @param country the seller's two-letter country code (ISO 3166-1); `KR` adds the requirements of
///   Korean law
/// @param zone the time zone in which days end
/// @param withdrawalDays the withdrawal period in days from receipt; 0 means 7 in Korea and 14
///   elsewhere
public record ConsumerLaw(String country, ZoneId zone, int withdrawalDays) {

    private static final String KOREA = "KR";
    private static final int USUAL_MINIMUM_AGE = 18;

    public ConsumerLaw {
        if (withdrawalDays < 0) {
            throw new IllegalArgumentException(
                    "winemall.shop.withdrawal-days must not be negative");
        }
        if (withdrawalDays == 0) {
            withdrawalDays = country.equals(KOREA) ? 7 : 14;
        }
    }

    /// Returns the statutory minimum withdrawal period in days; 0 if there is none or it is
    /// unknown.
    public int withdrawalDaysMin() {
        return CountryRules.of(country).map(CountryRules::withdrawalDaysMin).orElse(0);
    }

    public int minimumAge() {
        return CountryRules.of(country).map(CountryRules::minimumAge).orElse(USUAL_MINIMUM_AGE);
    }

    public boolean demandsPricePerLitre() {
        return CountryRules.of(country).filter(CountryRules::pricePerLitre).isPresent();
    }

    public boolean isKorean() {
        return country.equals(KOREA);
    }

    /// Returns the end of the withdrawal period. The day of receipt does not count.
    public Instant withdrawalEnd(Instant receivedAt) {
        return receivedAt
                .atZone(zone)
                .toLocalDate()
                .plusDays(withdrawalDays + 1L)
                .atStartOfDay(zone)
                .toInstant();
    }
}
