/// order-service: orders, payments and limited sales. Each subpackage is a module (ADR 13).
@NullMarked
package com.winemall.order;

import org.jspecify.annotations.NullMarked;
