/// The APIs of product-service that other services call.
@NullMarked
package com.winemall.starter.clients.api.product;

import org.jspecify.annotations.NullMarked;
