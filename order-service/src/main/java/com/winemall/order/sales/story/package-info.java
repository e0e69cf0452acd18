/// The promotional text and picture of a sale.
@NullMarked
package com.winemall.order.sales.story;

import org.jspecify.annotations.NullMarked;
