/// SQL statements in traces.
@NullMarked
package com.winemall.starter.database.tracing;

import org.jspecify.annotations.NullMarked;
