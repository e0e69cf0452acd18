package com.winemall.local.components;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Stores the process id of a component, so that the next command finds the process. The start time
/// distinguishes it from a later process with the same id. It is counted from the start of process
/// 1, because both change if the system's clock is set.
final class ProcessFile {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// Operating systems round start times.
    private static final Duration ROUNDING = Duration.ofSeconds(2);

    private final Path file;

    /// The process that was found or written last. As long as it lives the file is not read again,
    /// which would take CPU time from the components that start.
    private volatile @Nullable ProcessHandle last;

    ProcessFile(MallHome home, String component) {
        this.file = home.running().resolve(component + ".json");
    }

    Optional<ProcessHandle> process() {
        var cached = last;
        if (cached != null && cached.isAlive()) {
            return Optional.of(cached);
        }
        var found = read();
        last = found.orElse(null);
        return found;
    }

    private Optional<ProcessHandle> read() {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        var stored = JSON.readValue(file, StoredProcess.class);
        return ProcessHandle.of(stored.pid())
                .filter(ProcessHandle::isAlive)
                .filter(process -> isSame(process, stored));
    }

    void write(ProcessHandle process) {
        JSON.writeValue(file, new StoredProcess(process.pid(), startedAfterBoot(process)));
        last = process;
    }

    /// Kills the process if it has not ended after the timeout.
    void stop(Duration timeout) {
        process()
                .ifPresent(process -> {
                    process.destroy();
                    ProcessTermination.await(process, timeout);
                });
        delete();
    }

    void kill() {
        process().ifPresent(ProcessTermination::kill);
        delete();
    }

    private void delete() {
        last = null;
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isSame(ProcessHandle process, StoredProcess stored) {
        return Math.abs(startedAfterBoot(process) - stored.startedAfterBoot())
                < ROUNDING.toMillis();
    }

    private static long startedAfterBoot(ProcessHandle process) {
        return Duration.between(
                        ProcessHandle.of(1).map(ProcessFile::start).orElse(Instant.EPOCH),
                        start(process))
                .toMillis();
    }

    private static Instant start(ProcessHandle process) {
        return process.info().startInstant().orElse(Instant.EPOCH);
    }

    /// @param startedAfterBoot the process start time, in milliseconds since boot
    private record StoredProcess(long pid, long startedAfterBoot) {}
}
