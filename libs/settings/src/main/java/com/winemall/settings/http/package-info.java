/// What the HTTP servers of the gateway and the services share: headers, paths, requests and
/// draining.
@NullMarked
package com.winemall.settings.http;

import org.jspecify.annotations.NullMarked;
