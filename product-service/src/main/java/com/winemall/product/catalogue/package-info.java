/// The wines that the merchant has entered, with their prices and photos. Begin with `Wine`.
@ApplicationModule(allowedDependencies = {"stock", "vocabulary"})
@NullMarked
package com.winemall.product.catalogue;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
