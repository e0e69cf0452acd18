/// Holds the paid orders of a release that one person may have placed with several accounts, until
/// staff have reviewed them, and finds such entries of a ballot.
@NullMarked
package com.winemall.order.sales.review;

import org.jspecify.annotations.NullMarked;
