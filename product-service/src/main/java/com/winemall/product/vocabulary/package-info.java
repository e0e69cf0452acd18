/// The names of countries, regions, grapes, foods and critics in each language, and the rules by
/// which two spellings count as one name.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.product.vocabulary;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
