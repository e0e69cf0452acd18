/// Customer search, and a customer's history for support staff.
@NullMarked
package com.winemall.order.backoffice.customer;

import org.jspecify.annotations.NullMarked;
