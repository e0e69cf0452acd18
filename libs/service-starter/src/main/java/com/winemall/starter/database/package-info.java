/// What a service tells operators about its database servers: an open rewind, and clocks that
/// differ.
@NullMarked
package com.winemall.starter.database;

import org.jspecify.annotations.NullMarked;
