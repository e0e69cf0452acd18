/// Outbound HTTP requests to URLs that staff have entered, with protection against server-side
/// request forgery (SSRF). A service that uses this package needs `httpclient5` in its own pom.
@NullMarked
package com.winemall.starter.outbound;

import org.jspecify.annotations.NullMarked;
