/// What the clients of payment providers with a REST interface share.
@NullMarked
package com.winemall.order.payments.http;

import org.jspecify.annotations.NullMarked;
