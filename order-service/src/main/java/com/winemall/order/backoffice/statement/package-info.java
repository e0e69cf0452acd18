/// The money that came and went in a period, for the accounts.
@NamedInterface("statement")
@NullMarked
package com.winemall.order.backoffice.statement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
