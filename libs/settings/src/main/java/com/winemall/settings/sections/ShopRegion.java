package com.winemall.settings.sections;

import java.time.ZoneId;
import java.util.Currency;

/// The regional settings. The time zone and currency cannot change once an order exists.
///
/// @param country the seller's ISO 3166-1 alpha-2 country code
/// @param zone the time zone for displayed times and day boundaries
/// @param currency the ISO 4217 currency code
/// @param withdrawalDays the return period, in days from receipt
public record ShopRegion(
        String country,
        ZoneId zone,
        Currency currency,
        @Setting(min = "1", max = "365", required = true) int withdrawalDays)
        implements Section {}
