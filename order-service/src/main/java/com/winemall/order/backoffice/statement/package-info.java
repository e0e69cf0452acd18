/// The money that came and went in a period, for the accounts.
@NullMarked
package com.winemall.order.backoffice.statement;

import org.jspecify.annotations.NullMarked;
