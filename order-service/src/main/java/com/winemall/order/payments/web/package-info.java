@NullMarked
package com.winemall.order.payments.web;

import org.jspecify.annotations.NullMarked;
