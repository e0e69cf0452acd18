package com.winemall.settings;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The tax that all prices include.
///
/// @param percent of the net price; null if the merchant has not named a rate
public record Vat(@Nullable BigDecimal percent) implements Section {}
