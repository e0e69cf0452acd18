/// Checks of this service's own data.
@NullMarked
package com.winemall.order.backoffice.audit;

import org.jspecify.annotations.NullMarked;
