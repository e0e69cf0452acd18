/// The rules of limited sales. They are plain Java, and are given the time, new ids and the stored
/// records. Start reading at [com.winemall.order.sales.core.rules.LockedSale].
///
/// The layers, from the top: `rules`; `ballot` and `shares`; `sale`; `allocation`. Each uses only
/// those below it.
@NullMarked
package com.winemall.order.sales.core;

import org.jspecify.annotations.NullMarked;
