package com.winemall.contracts.pricing;

import com.winemall.contracts.LocalizedText;

/// What a basket or an order saves through one automatic discount or mixed case.
///
/// @param name the name of the discount or the case
/// @param amount the saving, in minor units of the shop's currency
public record NamedSaving(LocalizedText name, long amount) {}
