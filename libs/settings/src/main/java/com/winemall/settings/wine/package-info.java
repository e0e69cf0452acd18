/// The formats of barcodes and of sizes in titles, which several services read.
@NullMarked
package com.winemall.settings.wine;

import org.jspecify.annotations.NullMarked;
