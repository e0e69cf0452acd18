/// Stock, holds and queues: no unit is sold twice, unpaid orders release their units, and queues
/// are served in order.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.product.stock;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
