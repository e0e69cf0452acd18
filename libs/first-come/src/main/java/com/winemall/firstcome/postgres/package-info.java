/// The tables of pools. What they say holds, and Redis is rebuilt from them.
@NullMarked
package com.winemall.firstcome.postgres;

import org.jspecify.annotations.NullMarked;
