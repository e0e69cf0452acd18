/// Throughput, latency and CPU time of the mall.
@NullMarked
package com.winemall.local.bench;

import org.jspecify.annotations.NullMarked;
