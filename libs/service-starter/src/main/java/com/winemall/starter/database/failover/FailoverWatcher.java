package com.winemall.starter.database.failover;

import com.winemall.starter.Worker;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects that the database address points to a different server, and closes the connections to
/// the old one (ADR 80). A timeout only triggers a reconnect, so statements on a slow server are
/// not aborted.
final class FailoverWatcher extends Worker {

    private static final Logger log = LoggerFactory.getLogger(FailoverWatcher.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int TIMEOUT_SECONDS = 3;

    /// A replaced primary may keep responding, so even a working connection is renewed.
    private static final int CHECKS_PER_CONNECTION = 10;

    private final FailoverDataSource connections;

    FailoverWatcher(FailoverDataSource connections) {
        super("failover-watcher");
        this.connections = connections;
    }

    @Override
    protected void work() throws InterruptedException {
        while (isRunning()) {
            try (var connection = connections.openAndCloseReplaced(TIMEOUT_SECONDS)) {
                int checks = 0;
                do {
                    Thread.sleep(INTERVAL);
                } while (++checks < CHECKS_PER_CONNECTION && connection.isValid(TIMEOUT_SECONDS));
            } catch (SQLException | IOException e) {
                // An outage has alerts of its own.
                log.atDebug().setCause(e).log("database failover check failed; retrying");
                Thread.sleep(INTERVAL);
            }
        }
    }

    @Override
    public void stop() {
        stopWithin(Duration.ZERO);
    }

    /// Stops after the components that wait for their last statements.
    @Override
    public int getPhase() {
        return -1;
    }
}
