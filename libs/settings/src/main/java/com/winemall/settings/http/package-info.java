/// The headers, paths and requests that the gateway and the services agree on.
@NullMarked
package com.winemall.settings.http;

import org.jspecify.annotations.NullMarked;
