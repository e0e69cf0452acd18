/// The bottom layer: parses single numbers, names, sizes and places as people write them.
@NullMarked
package com.winemall.product.imports.text;

import org.jspecify.annotations.NullMarked;
