package com.winemall.local.country;

import com.winemall.settings.delivery.PostalCodeFormat;
import com.winemall.settings.language.Languages;
import com.winemall.settings.law.CountryRules;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The country of a mall. The services' profile `local` and the sample data describe a shop in
/// Seoul, from which those of the other countries are derived.
///
/// @param code one of [#codes]
public record Country(String code) {

    public static final Country KOREA = new Country("KR");

    /// These are not exchange rates: wine costs more in Korea.
    private static final Map<String, Integer> WON_PER_UNIT =
            Map.ofEntries(
                    Map.entry("CHF", 2000),
                    Map.entry("CZK", 80),
                    Map.entry("DKK", 260),
                    Map.entry("EUR", 2000),
                    Map.entry("GBP", 2200),
                    Map.entry("HUF", 5),
                    Map.entry("ISK", 12),
                    Map.entry("JPY", 12),
                    Map.entry("NOK", 150),
                    Map.entry("PLN", 460),
                    Map.entry("RON", 400),
                    Map.entry("SEK", 170),
                    Map.entry("USD", 1700));

    private static final MathContext ROUND_PRICE = new MathContext(2);

    /// Returns the ISO 3166-1 codes of the countries for which the console proposes settings.
    public static List<String> codes() {
        return CountryRules.all().stream().map(CountryRules::country).sorted().toList();
    }

    /// Returns the code of its language, or `en` if the shop does not have that one.
    public String language() {
        return Languages.ofCountry(code).code();
    }

    /// Converts the price of a sample to minor units of this country's currency.
    public long price(long won) {
        if (equals(KOREA)) {
            return won;
        }
        var currency = rules().currency();
        int rate = Objects.requireNonNull(WON_PER_UNIT.get(currency.getCurrencyCode()), code);
        return BigDecimal.valueOf(won)
                .divide(BigDecimal.valueOf(rate), ROUND_PRICE)
                .movePointRight(currency.getDefaultFractionDigits())
                .longValueExact();
    }

    /// Returns an invented delivery address, as the HTTP API takes it.
    ///
    /// @param number a digit that makes it differ from others
    public Map<String, String> address(String recipient, int number) {
        Map<String, String> address = new LinkedHashMap<>();
        address.put("recipient", recipient);
        address.put("country", code);
        if (equals(KOREA)) {
            address.put("phone", "010-0000-100" + number);
            address.put("postalCode", "04524");
            address.put("line1", (101 + number) + " Sejong-daero, Jung-gu, Seoul");
        } else {
            address.put("postalCode", postalCode());
            address.put("line1", street(101 + number));
            address.put("town", town());
        }
        return address;
    }

    /// Returns the services' settings that differ from those of the profile `local`.
    public Map<String, String> settings() {
        if (equals(KOREA)) {
            return Map.of();
        }
        var rules = rules();
        var address = street(1) + ", " + postalCode() + " " + town();
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("winemall.shop.country", code);
        settings.put("winemall.shop.currency", rules.currency().getCurrencyCode());
        settings.put("winemall.shop.zone", rules.zone());
        settings.put("winemall.shop.languages", language() + ",en");
        if (rules.vatPercent() != null) {
            settings.put("winemall.shop.vat-percent", rules.vatPercent().toPlainString());
        }
        settings.put("winemall.address-search.provider", "NONE");
        settings.put("winemall.merchant.address", address);
        settings.put("winemall.merchant.phone", "000 000 0000");
        settings.put("winemall.merchant.business-number", "000000000");
        settings.put("winemall.merchant.mail-order-number", "");
        var store = "winemall.fulfilment.stores[0].";
        settings.put(store + "id", "0199a0b0-0000-7000-8000-000000000101");
        settings.put(store + "name.en", "WineMall " + town());
        settings.put(store + "address.en", address);
        settings.put(store + "hours.en", "11:00-21:00");
        settings.put(store + "licence", "local-1");
        return Map.copyOf(settings);
    }

    private String street(int house) {
        return switch (language()) {
            case "fr" -> house + " rue du Vignoble";
            case "de" -> "Weinstraße " + house;
            default -> house + " Vineyard Road";
        };
    }

    private String postalCode() {
        return PostalCodeFormat.of(code).example();
    }

    /// Returns the city that names the time zone.
    private String town() {
        var zone = rules().zone();
        return zone.substring(zone.indexOf('/') + 1).replace('_', ' ');
    }

    private CountryRules rules() {
        return CountryRules.of(code).orElseThrow();
    }
}
