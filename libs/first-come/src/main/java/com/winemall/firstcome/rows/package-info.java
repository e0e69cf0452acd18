/// The rows that PostgreSQL has about pools and admissions.
@NullMarked
package com.winemall.firstcome.rows;

import org.jspecify.annotations.NullMarked;
