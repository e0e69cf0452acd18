package com.winemall.settings.sections;

import com.winemall.settings.law.AdultsOnly;

/// The age verification settings.
///
/// @param adultCheck what requires age verification: nothing (`OFF`), ordering (`ORDER`), or also
///   viewing products, sales and coupon campaigns (`ACCESS`)
public record AgeRule(
        @Setting(initial = "OFF", required = true, property = "winemall.shop.adult-check")
                AdultsOnly adultCheck)
        implements Section {}
