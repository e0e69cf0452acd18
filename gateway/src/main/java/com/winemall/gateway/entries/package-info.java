/// Entries to sale events wait here in the order of their arrival, and go to order-service many at
/// a time (ADR 51).
@NullMarked
package com.winemall.gateway.entries;

import org.jspecify.annotations.NullMarked;
