/// The colours that are derived from a shop's accent colour.
@NullMarked
package com.winemall.settings.colours;

import org.jspecify.annotations.NullMarked;
