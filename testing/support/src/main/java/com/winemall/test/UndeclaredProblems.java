package com.winemall.test;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Fails a test during which an operation has responded with a problem code that it does not
/// declare. As an appender, which `logback-test.xml` installs, it collects the lines of the
/// starter's `UndeclaredProblemLog`.
public final class UndeclaredProblems extends AppenderBase<ILoggingEvent>
        implements AfterEachCallback {

    private static final BlockingQueue<String> LINES = new LinkedBlockingQueue<>();

    /// Returns the lines since the last call.
    public static Set<String> drain() {
        Set<String> lines = new TreeSet<>();
        LINES.drainTo(lines);
        return lines;
    }

    @Override
    protected void append(ILoggingEvent event) {
        LINES.add(event.getFormattedMessage());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        assertThat(drain()).as("add these to the @ProblemCodes of their operations").isEmpty();
    }
}
