/// The WebSockets of open pages, which end at the gateway (ADR 52). Start reading at [LiveFilter].
@NullMarked
package com.winemall.gateway.live;

import org.jspecify.annotations.NullMarked;
