/// Order diagnostics for the console's saga view.
@NullMarked
package com.winemall.order.backoffice.diagnostics;

import org.jspecify.annotations.NullMarked;
