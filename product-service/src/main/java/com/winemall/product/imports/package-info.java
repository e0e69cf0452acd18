/// Reads lists of wines from files, and writes the shop's own file (ADR 63).
///
/// This package has the endpoints, and stores and undoes imports. The layers below it, from the
/// top: `plan`, `columns`, `sheet`, `text`. Each uses only those below it.
@ApplicationModule(allowedDependencies = {"catalogue", "photos", "stock", "vocabulary", "wine"})
@NullMarked
package com.winemall.product.imports;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
