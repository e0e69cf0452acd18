/// The shared parts of staff workbooks: their texts in the reader's language, and the names of
/// buyers and wines.
@NullMarked
package com.winemall.order.backoffice.workbooks;

import org.jspecify.annotations.NullMarked;
