/// HTTP clients of the mall, for demos, benchmarks and tests.
@NullMarked
package com.winemall.local.client;

import org.jspecify.annotations.NullMarked;
