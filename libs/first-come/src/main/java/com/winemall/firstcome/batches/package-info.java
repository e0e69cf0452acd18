/// Processes the batches of entries that the gateways send (ADR 51).
@NullMarked
package com.winemall.firstcome.batches;

import org.jspecify.annotations.NullMarked;
