package com.winemall.simulators;

import com.winemall.simulators.beacon.BeaconSimulator;
import com.winemall.simulators.format1.Format1Files;
import com.winemall.simulators.payments.PaymentsSimulator;
import com.winemall.simulators.ses.SesSimulator;
import com.winemall.simulators.supplier.SupplierSimulator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.builder.SpringApplicationBuilder;

/// Runs the simulators that are given a port, in one process: `--mailbox-port=8025
/// --supplier-port=8090 --payments-port=8091 --beacon-port=8093`. `--convert-format-1=DIRECTORY`
/// runs [Format1Files] instead.
public final class SimulatorsApplication {

    private static final Map<String, Class<?>> SIMULATORS =
            Map.of(
                    "mailbox", SesSimulator.class,
                    "supplier", SupplierSimulator.class,
                    "beacon", BeaconSimulator.class,
                    "payments", PaymentsSimulator.class);

    private SimulatorsApplication() {}

    public static void main(String[] arguments) throws IOException, SQLException {
        var options = new DefaultApplicationArguments(arguments);
        var earlierData = options.getOptionValues("convert-format-1");
        if (earlierData != null) {
            Format1Files.convert(Path.of(earlierData.getFirst()));
            return;
        }
        var chosen =
                SIMULATORS.keySet().stream()
                        .filter(name -> options.containsOption(name + "-port"))
                        .toList();
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException(
                    "Needs one or more of --mailbox-port, --supplier-port, --beacon-port and --payments-port");
        }
        try {
            chosen.forEach(name -> simulator(name).run(arguments));
        } catch (RuntimeException _) {
            // Spring Boot has logged the cause. Those that run already would keep the JVM alive.
            System.exit(1);
        }
    }

    /// @param name the simulator: `mailbox`, `supplier`, `beacon` or `payments`
    public static SpringApplicationBuilder simulator(String name) {
        return new SpringApplicationBuilder(Objects.requireNonNull(SIMULATORS.get(name), name))
                .profiles(name)
                .initializers(context ->
                        createDirectory(context.getEnvironment().getRequiredProperty("data")));
    }

    private static void createDirectory(String data) {
        try {
            Files.createDirectories(Path.of(data));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
