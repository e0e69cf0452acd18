/// The dead letters of a service, copied from their topics into a table where operators search,
/// redrive and discard them.
@NullMarked
package com.winemall.starter.messaging.deadletter;

import org.jspecify.annotations.NullMarked;
