/// Converts the simulators' files from format 1.
@NullMarked
package com.winemall.simulators.format1;

import org.jspecify.annotations.NullMarked;
