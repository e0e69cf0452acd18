/// Detects that the database has lost committed transactions, after a failover to an asynchronous
/// replica or a restore (ADR 68). Start reading at `DataLossService`.
@NullMarked
package com.winemall.starter.database.dataloss;

import org.jspecify.annotations.NullMarked;
