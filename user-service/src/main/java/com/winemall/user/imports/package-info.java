/// The import of the merchant's customers from a file.
@ApplicationModule(allowedDependencies = {"consent", "domain", "group", "password", "validation"})
@NullMarked
package com.winemall.user.imports;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
