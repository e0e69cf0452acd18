/// Stock that a point of sale (POS) or staff report in a request or a file, as differences or as a
/// count. Begin with `UpdateStockHandler`. `RecordPosSaleHandler` of the module `stock` decides
/// whose bottles such a sale takes.
@ApplicationModule(allowedDependencies = {"catalogue", "stock", "stock :: core", "wine"})
@NullMarked
package com.winemall.product.pos;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
