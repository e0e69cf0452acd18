package com.winemall.settings;

import java.time.ZoneId;
import java.util.Currency;

/// Where the shop sells. The zone and the currency are fixed once an order exists.
///
/// @param country of the seller, in two letters (ISO 3166-1)
/// @param zone in which customers read times, and in which a day ends
/// @param withdrawalDays for how many days customers can return wine that they have received
public record ShopRegion(
        String country,
        ZoneId zone,
        Currency currency,
        @Setting(min = "1", max = "365", required = true) int withdrawalDays)
        implements Section {}
