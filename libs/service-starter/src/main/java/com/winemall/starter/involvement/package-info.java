/// Reports which orders and customers the writes of staff concern (ADR 123).
@NullMarked
package com.winemall.starter.involvement;

import org.jspecify.annotations.NullMarked;
