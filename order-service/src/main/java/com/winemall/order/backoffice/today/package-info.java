/// The figures of the console's first page.
@NullMarked
package com.winemall.order.backoffice.today;

import org.jspecify.annotations.NullMarked;
