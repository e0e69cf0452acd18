/// Helps with SQL: arrays for batches, columns of a row.
@NullMarked
package com.winemall.starter.database.jdbc;

import org.jspecify.annotations.NullMarked;
