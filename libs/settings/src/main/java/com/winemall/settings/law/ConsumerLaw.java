package com.winemall.settings.law;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The consumer law that the shop sells under.
///
/// @param country the seller's two-letter country code (ISO 3166-1); `KR` adds the requirements of
///   Korean law
/// @param zone the time zone in which days end
/// @param withdrawalDays the withdrawal period in days from receipt; 0 means 7 in Korea and 14
///   elsewhere
public record ConsumerLaw(String country, ZoneId zone, int withdrawalDays) {

    /// The first vintage that was certainly produced after 8 December 2023. In the EU, such wine
    /// needs a list of ingredients and a nutrition declaration (Regulation 1308/2013, article 119,
    /// as amended by Regulation 2021/2117).
    public static final int FIRST_VINTAGE_WITH_INGREDIENTS = 2024;

    private static final Set<String> EUROPEAN_UNION =
            Set.of(
                    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR",
                    "HU", "IE", "IT", "LT", "LU", "LV", "MT", "NL", "PL", "PT", "RO", "SE", "SI",
                    "SK");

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

    /// Returns whether a wine's page must show its allergens and, for recent wine, its ingredients
    /// and nutrition before the purchase (Regulation 1169/2011, article 14).
    public boolean demandsFoodInformation() {
        return isInEuropeanUnion();
    }

    public List<PrescribedNotice> prescribedNotices() {
        return Stream.of(PrescribedNotice.values()).filter(it -> it.appliesUnder(this)).toList();
    }

    public boolean isInEuropeanUnion() {
        return EUROPEAN_UNION.contains(country);
    }

    /// @param country the ISO 3166-1 alpha-2 code
    public static boolean isInEuropeanEconomicArea(String country) {
        return EUROPEAN_UNION.contains(country) || Set.of("IS", "LI", "NO").contains(country);
    }

    public boolean isKorean() {
        return country.equals(KOREA);
    }

    /// Returns the end of the withdrawal period, before weekends and holidays extend it. The day of
    /// receipt does not count.
    public Instant withdrawalEnd(Instant receivedAt) {
        return receivedAt
                .atZone(zone)
                .toLocalDate()
                .plusDays(withdrawalDays + 1L)
                .atStartOfDay(zone)
                .toInstant();
    }
}
