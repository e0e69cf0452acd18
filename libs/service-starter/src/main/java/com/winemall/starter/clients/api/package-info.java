/// The internal service-to-service APIs, with their request and response types.
@NullMarked
package com.winemall.starter.clients.api;

import org.jspecify.annotations.NullMarked;
