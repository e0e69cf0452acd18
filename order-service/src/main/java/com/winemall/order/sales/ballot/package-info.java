/// Ballots: their entries, exclusions, draws and published files.
@NullMarked
package com.winemall.order.sales.ballot;

import org.jspecify.annotations.NullMarked;
