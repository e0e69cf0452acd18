/// Returns within the statutory withdrawal period.
@NullMarked
package com.winemall.order.fulfilment.withdrawal;

import org.jspecify.annotations.NullMarked;
