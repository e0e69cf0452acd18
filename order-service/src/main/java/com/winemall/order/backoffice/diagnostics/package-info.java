/// What the console's saga view needs from order-service.
@NullMarked
package com.winemall.order.backoffice.diagnostics;

import org.jspecify.annotations.NullMarked;
