/// Makes orders ready in a store, and hands them over against their code.
@NullMarked
package com.winemall.order.fulfilment.pickup;

import org.jspecify.annotations.NullMarked;
