package com.winemall.order.orders.changes;

import java.time.Instant;

/// A staff note on an order.
///
/// @param at when the note was added
/// @param by the name of the staff member
/// @param text the note
record OrderNote(Instant at, String by, String text) {}
