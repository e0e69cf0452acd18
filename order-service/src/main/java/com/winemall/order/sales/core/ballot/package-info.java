/// A ballot's progress, entries and lots, the port that stores them, and the rules for entering.
/// This layer reads a sale but never changes it.
@NullMarked
package com.winemall.order.sales.core.ballot;

import org.jspecify.annotations.NullMarked;
