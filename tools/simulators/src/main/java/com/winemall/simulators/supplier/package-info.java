/// The supplier: takes production orders and delivers them.
@NullMarked
package com.winemall.simulators.supplier;

import org.jspecify.annotations.NullMarked;
