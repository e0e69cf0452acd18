/// The search in all customers' orders, and its result as a file.
@NullMarked
package com.winemall.order.backoffice.exports;

import org.jspecify.annotations.NullMarked;
