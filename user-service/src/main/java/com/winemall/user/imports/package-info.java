/// The import of the merchant's customers from a file (ADR 66).
@NullMarked
package com.winemall.user.imports;

import org.jspecify.annotations.NullMarked;
