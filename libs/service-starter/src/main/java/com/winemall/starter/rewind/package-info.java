/// Notices that the database has lost committed transactions, after a failover to an asynchronous
/// replica or a restore (ADR 68). Start reading at `Rewinds`.
@NullMarked
package com.winemall.starter.rewind;

import org.jspecify.annotations.NullMarked;
