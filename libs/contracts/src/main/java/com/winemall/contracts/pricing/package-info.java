/// Prices, discounts, promo codes and delivery rates, as messages carry them. Start with
/// [PriceTerms].
@NullMarked
package com.winemall.contracts.pricing;

import org.jspecify.annotations.NullMarked;
