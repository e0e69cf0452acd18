/// What the workbooks for people share: their words in the reader's language, and the names of
/// buyers and wines.
@NullMarked
package com.winemall.order.backoffice.workbooks;

import org.jspecify.annotations.NullMarked;
