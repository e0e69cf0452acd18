/// The clients of HTTP calls between the services. Start reading at `ServiceClients`.
@NullMarked
package com.winemall.starter.clients;

import org.jspecify.annotations.NullMarked;
