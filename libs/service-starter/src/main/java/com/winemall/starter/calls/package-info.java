/// HTTP calls between the services. Start reading at `ServiceClients`.
@NullMarked
package com.winemall.starter.calls;

import org.jspecify.annotations.NullMarked;
