/// Flash sale admission: allocates N units first come, first served without overselling, and
/// waitlists late arrivals.
///
/// Each Lua script is one atomic decision, so Redis decides in a strict order. An admission is
/// confirmed to the customer after PostgreSQL has stored it, and PostgreSQL may still reject it.
/// Between the two, decisions are entries of a Redis stream; if an instance dies, another one
/// stores its entries.
///
/// Start reading in `admission`, and continue in `reconciliation`. Both work with the values of
/// `pool` and `rows`, on `redis` and `postgres`.
@NullMarked
package com.winemall.firstcome;

import org.jspecify.annotations.NullMarked;
