/// The only way into the shop from outside: routing, identity and limits, the crowd and the pages.
@NullMarked
package com.winemall.gateway;

import org.jspecify.annotations.NullMarked;
