/// Wine that customers give back within the time that consumer law gives them.
@NullMarked
package com.winemall.order.fulfilment.withdrawal;

import org.jspecify.annotations.NullMarked;
