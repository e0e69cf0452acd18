package com.winemall.local.components;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/// CPU time and memory of a process and its descendants.
///
/// @param pid the process ID, which changes on restart
/// @param cpu user and system time since the start
/// @param residentBytes memory in use, with its share of memory that several processes use; 0 where
///   the operating system does not report it
public record ProcessCost(long pid, Duration cpu, long residentBytes) {

    public static ProcessCost of(ProcessHandle process) {
        var cpu = Duration.ZERO;
        long residentBytes = 0;
        for (var one : Stream.concat(Stream.of(process), process.descendants()).toList()) {
            cpu = cpu.plus(cpuOf(one));
            residentBytes += residentBytesOf(one);
        }
        return new ProcessCost(process.pid(), cpu, residentBytes);
    }

    private static Duration cpuOf(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static long residentBytesOf(ProcessHandle process) {
        var directory = Path.of("/proc", Long.toString(process.pid()));
        long proportional = kilobytes(directory.resolve("smaps_rollup"), "Pss:");
        return 1024
                * (proportional > 0
                        ? proportional
                        : kilobytes(directory.resolve("status"), "VmRSS:"));
    }

    private static long kilobytes(Path file, String line) {
        try (var lines = Files.lines(file)) {
            return lines.filter(text -> text.startsWith(line))
                    .map(text -> text.replaceAll("\\D", ""))
                    .mapToLong(Long::parseLong)
                    .findFirst()
                    .orElse(0);
        } catch (IOException | UncheckedIOException _) {
            // There is no /proc, or the process has just ended.
            return 0;
        }
    }
}
