package com.winemall.local.format1;

import com.winemall.local.components.ComponentStopper;
import com.winemall.local.components.Components;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.StartLog;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/// Converts the data of a mall of version 1.2.0, but only if all its databases are ready. An
/// interrupted upgrade continues at the next start.
public record Format1Upgrade(MallHome home, Components components, PrintWriter out) {

    /// The exit code of a service whose database can be converted.
    private static final int READY = 3;

    /// Only 1.x has this file, and the upgrade renames it last.
    public boolean isNeeded() {
        return Files.exists(home.data().resolve("factory.db"));
    }

    /// PostgreSQL must be running.
    ///
    /// @return the reason of each component that has failed
    public List<String> run() {
        report("checking the data of an earlier version");
        var failures = migrateAll(false);
        return failures.isEmpty() ? convert() : failures;
    }

    private List<String> convert() {
        report("converting the data");
        ComponentStopper.stop(
                components.infrastructure().stream()
                        .filter(it -> !components.beforeServices().contains(it))
                        .toList());
        MallHome.deleteRecursively(home.data().resolve("kafka"));
        MallHome.deleteRecursively(home.data().resolve("redis"));
        var failures = migrateAll(true);
        if (!failures.isEmpty()) {
            return failures;
        }
        return components.runSimulators("--convert-format-1=" + home.data()) == 0
                ? List.of()
                : List.of(
                        "The simulators' files were not converted; see " + home.log("simulators"));
    }

    private List<String> migrateAll(boolean isConfirmed) {
        return Components.scalable().stream()
                .flatMap(service -> migrate(service, isConfirmed).stream())
                .toList();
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
