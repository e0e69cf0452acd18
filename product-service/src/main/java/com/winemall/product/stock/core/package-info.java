/// The stock rules, in plain Java. Begin with `StockBatch`, their unit of work.
@NamedInterface("core")
@NullMarked
package com.winemall.product.stock.core;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
