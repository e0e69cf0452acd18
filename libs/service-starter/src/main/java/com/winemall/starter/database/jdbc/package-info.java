/// JDBC helpers for bulk statements and column conversion.
@NullMarked
package com.winemall.starter.database.jdbc;

import org.jspecify.annotations.NullMarked;
