/// HTTP clients for service-to-service requests. Start reading at `ServiceClientFactory`.
@NullMarked
package com.winemall.starter.clients;

import org.jspecify.annotations.NullMarked;
