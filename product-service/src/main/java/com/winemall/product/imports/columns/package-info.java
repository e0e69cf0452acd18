/// Converts an uploaded file to the shop's own format, column by column, and asks the merchant
/// about ambiguous columns. Start at [WineList].
@NullMarked
package com.winemall.product.imports.columns;

import org.jspecify.annotations.NullMarked;
