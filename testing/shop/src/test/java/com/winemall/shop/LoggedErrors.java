package com.winemall.shop;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Collects what the applications in this JVM log at the level `ERROR`, which would page an
/// operator. `logback-test.xml` installs it.
public final class LoggedErrors extends AppenderBase<ILoggingEvent> {

    private static final BlockingQueue<String> ERRORS = new LinkedBlockingQueue<>();

    /// Returns the errors since the last call. A test that expects errors takes them itself.
    public static List<String> drain() {
        List<String> errors = new ArrayList<>();
        ERRORS.drainTo(errors);
        return errors;
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getLevel().isGreaterOrEqual(Level.ERROR)) {
            ERRORS.add(event.getLoggerName() + ": " + event.getFormattedMessage());
        }
    }
}
