/// Reports staff involvement in orders and customer accounts (ADR 92).
@NullMarked
package com.winemall.starter.involvement;

import org.jspecify.annotations.NullMarked;
