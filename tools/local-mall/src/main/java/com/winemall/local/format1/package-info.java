/// Converts the data of a local mall from format 1.
@NullMarked
package com.winemall.local.format1;

import org.jspecify.annotations.NullMarked;
