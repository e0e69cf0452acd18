/// Runs the Lua scripts, which make the decisions.
@NullMarked
package com.winemall.firstcome.redis;

import org.jspecify.annotations.NullMarked;
