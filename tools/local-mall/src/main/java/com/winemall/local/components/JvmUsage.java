package com.winemall.local.components;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The resources that a running JVM holds. These figures grow if it has a leak.
///
/// @param liveHeap the bytes of all reachable objects, which include the stacks of virtual threads
/// @param threads the number of its threads in the operating system
/// @param openFiles the number of its file descriptors, of which each connection has one
public record JvmUsage(long liveHeap, long threads, long openFiles) {

    private static final Path PROCESSES = Path.of("/proc");

    /// Returns whether the operating system reports threads and open files as Linux does.
    public static boolean isAvailable() {
        return Files.isDirectory(PROCESSES);
    }

    /// Collects the garbage of the JVM, and measures it.
    public static JvmUsage of(ProcessHandle jvm) {
        var directory = PROCESSES.resolve(Long.toString(jvm.pid()));
        return new JvmUsage(
                liveHeapOf(jvm),
                entriesOf(directory.resolve("task")),
                entriesOf(directory.resolve("fd")));
    }

    /// Collects the garbage of the JVM, and returns the bytes of all reachable objects.
    public static long liveHeapOf(ProcessHandle jvm) {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var command = new ProcessBuilder(jcmd, Long.toString(jvm.pid()), "GC.class_histogram");
        try (var histogram = command.start().inputReader()) {
            var total =
                    histogram
                            .lines()
                            .filter(line -> line.startsWith("Total"))
                            .findFirst()
                            .orElseThrow();
            return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long entriesOf(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries.count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
