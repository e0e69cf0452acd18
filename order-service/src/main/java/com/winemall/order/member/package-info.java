/// What user-service knows of customers, for what staff do in their name.
@NullMarked
package com.winemall.order.member;

import org.jspecify.annotations.NullMarked;
