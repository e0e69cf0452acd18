/// Automatic discounts and mixed cases, and the price terms that they give a quote or an order (ADR
/// 112). Begin with `PriceTermsService`.
@ApplicationModule(allowedDependencies = {"catalogue", "stock", "vocabulary", "wine"})
@NullMarked
package com.winemall.product.discounts;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
