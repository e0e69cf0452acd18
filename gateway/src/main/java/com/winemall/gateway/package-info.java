/// The API gateway, the shop's only public entry point: routing, authentication, rate limiting,
/// admission control and the web pages.
@NullMarked
package com.winemall.gateway;

import org.jspecify.annotations.NullMarked;
