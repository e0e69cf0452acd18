/// The APIs of order-service that other services call.
@NullMarked
package com.winemall.starter.clients.api.order;

import org.jspecify.annotations.NullMarked;
