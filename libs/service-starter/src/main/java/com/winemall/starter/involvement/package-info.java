/// Reports staff involvement in orders and customer accounts (ADR 123).
@NullMarked
package com.winemall.starter.involvement;

import org.jspecify.annotations.NullMarked;
