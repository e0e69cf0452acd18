/// The tables of pools. They are the source of truth, and Redis is rebuilt from them.
@NullMarked
package com.winemall.firstcome.postgres;

import org.jspecify.annotations.NullMarked;
