/// A sale and its plan as immutable values, and the inputs and outputs of every rule:
/// [SaleContext], [SaleEffects] and [SaleRejection].
@NullMarked
package com.winemall.order.sales.core.sale;

import org.jspecify.annotations.NullMarked;
