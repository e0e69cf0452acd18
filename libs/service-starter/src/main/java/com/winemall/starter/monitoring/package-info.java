/// What a service tells operators about its database servers: an open data loss, and clocks that
/// differ.
@NullMarked
package com.winemall.starter.monitoring;

import org.jspecify.annotations.NullMarked;
