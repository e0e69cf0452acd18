package com.winemall.starter.monitoring;

import com.winemall.starter.database.dataloss.DataLoss;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What is wrong with the database servers of one service.
///
/// @param rewind the data loss that is open, if there is one
/// @param differingClocks the servers whose clocks are more than two seconds from that of the
///   instance that answers
public record DatabaseState(
        String service, @Nullable DataLoss rewind, List<ClockOffset> differingClocks) {

    /// @param server `PostgreSQL` or `Redis`
    /// @param aheadMillis negative if the server's clock is behind
    public record ClockOffset(String server, long aheadMillis) {}
}
