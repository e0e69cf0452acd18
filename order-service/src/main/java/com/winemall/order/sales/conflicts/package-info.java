/// Conflicts of interest: staff either decide about a sale or enter it, never both.
@NamedInterface("conflicts")
@NullMarked
package com.winemall.order.sales.conflicts;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
