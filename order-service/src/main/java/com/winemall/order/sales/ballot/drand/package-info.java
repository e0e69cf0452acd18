/// Fetches and verifies rounds of the public beacon drand.
@NullMarked
package com.winemall.order.sales.ballot.drand;

import org.jspecify.annotations.NullMarked;
