/// What the clients of payment providers share.
@NullMarked
package com.winemall.order.providers.client;

import org.jspecify.annotations.NullMarked;
