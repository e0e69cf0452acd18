package com.winemall.local.command;

import com.winemall.local.components.Components;
import com.winemall.local.components.MallHome;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Collectors;

/// Converts the data of a mall of version 1.2.0, but only if all its databases are ready. An
/// interrupted upgrade continues at the next start.
record Format1Upgrade(MallHome home, Components components, PrintWriter out) {

    /// The exit code of a service whose database can be converted.
    private static final int READY = 3;

    /// Only 1.x has this file, and the upgrade renames it last.
    boolean isNeeded() {
        return Files.exists(home.data().resolve("factory.db"));
    }

    /// PostgreSQL must be running.
    ///
    /// @throws CommandFailedException with the reason of each service that has failed
    void run() {
        report("checking the data of an earlier version");
        migrateAll(false);
        report("converting the data");
        ComponentStopper.stop(
                components.infrastructure().stream()
                        .filter(it -> !components.beforeServices().contains(it))
                        .toList());
        MallHome.deleteRecursively(home.data().resolve("kafka"));
        MallHome.deleteRecursively(home.data().resolve("redis"));
        migrateAll(true);
        if (components.runSimulators("--convert-format-1=" + home.data()) != 0) {
            throw new CommandFailedException(
                    "The simulators' files were not converted; see " + home.log("simulators"));
        }
    }

    private void migrateAll(boolean isConfirmed) {
        var failures =
                Components.scalable().stream()
                        .flatMap(service -> migrate(service, isConfirmed).stream())
                        .collect(Collectors.joining("\n"));
        if (!failures.isEmpty()) {
            throw new CommandFailedException(failures);
        }
    }

    /// Returns the failure, if any.
    private Optional<String> migrate(String service, boolean isConfirmed) {
        var log = StartLog.fromNowOn(home.log(service));
        int exitCode =
                components.migrate(service, "--winemall.conversion-confirmed=" + isConfirmed);
        return exitCode == 0 || exitCode == READY
                ? Optional.empty()
                : Optional.of(
                        "%s cannot convert its database; see %s%s"
                                .formatted(service, home.log(service), log.explanation()));
    }

    private void report(String step) {
        out.println("  " + step);
        out.flush();
    }
}
