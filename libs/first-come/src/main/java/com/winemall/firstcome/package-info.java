/// Gives out N units in the order of arrival, with a waitlist for those who come too late.
///
/// Each Lua script is one decision, so Redis decides in a strict order. An admission is confirmed
/// to the customer after PostgreSQL has stored it, and PostgreSQL may still refuse it. Between the
/// two, decisions are entries of a Redis stream; if an instance dies, another one stores its
/// entries.
///
/// Start reading in `admission`, and go on in `upkeep`. Both work with the values of `pool`, on
/// `redis` and `postgres`.
@NullMarked
package com.winemall.firstcome;

import org.jspecify.annotations.NullMarked;
