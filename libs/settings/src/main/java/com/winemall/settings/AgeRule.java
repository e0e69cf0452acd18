package com.winemall.settings;

/// What a customer can do only with a proof of age.
public record AgeRule(
        @Setting(initial = "OFF", required = true, property = "winemall.shop.adult-check")
                AdultsOnly adultCheck)
        implements Section {}
