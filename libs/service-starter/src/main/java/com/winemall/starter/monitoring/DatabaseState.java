package com.winemall.starter.monitoring;

import com.winemall.starter.database.dataloss.DataLoss;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The health of one service's database servers.
///
/// @param service the service name
/// @param dataLoss the unresolved data loss, if any
/// @param differingClocks the servers whose clocks differ from the responding instance's by more
///   than two seconds
public record DatabaseState(
        String service, @Nullable DataLoss dataLoss, List<ClockOffset> differingClocks) {

    /// A database server's clock skew.
    ///
    /// @param server the server: `PostgreSQL` or `Redis`
    /// @param aheadMillis how far the server's clock is ahead, in milliseconds; negative if it is
    ///   behind
    public record ClockOffset(String server, long aheadMillis) {}
}
