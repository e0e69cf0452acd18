/// Reads lists of wines from files, and writes the shop's own file (ADR 64).
@ApplicationModule(allowedDependencies = {"catalogue", "stock", "vocabulary"})
@NullMarked
package com.winemall.product.imports;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
