/// The shop's own file format, to which every wine list is converted, with the import options and
/// remarks that the higher layers share.
@NullMarked
package com.winemall.product.imports.sheet;

import org.jspecify.annotations.NullMarked;
