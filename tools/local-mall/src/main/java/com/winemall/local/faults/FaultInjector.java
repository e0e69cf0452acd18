package com.winemall.local.faults;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.winemall.local.client.MallClient;
import com.winemall.local.components.Component;
import com.winemall.local.components.Components;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// The processes of the mall, and their [Fault]s.
final class FaultInjector {

    private static final String READY = "ready";
    private static final Duration SLOW = Duration.ofMinutes(1);
    private static final Duration NORMAL = Duration.ofSeconds(2);

    /// Stops a process and resumes it, even if this JVM is killed meanwhile.
    private static final String CUT_OFF =
            "trap 'kill -CONT $0' EXIT; trap exit HUP INT TERM; kill -STOP $0; sleep 30";

    private final MallHome home;
    private final MallClient supplier;
    private volatile @Nullable Process cutOff;
    private volatile boolean areCardsDeclined;

    FaultInjector(MallHome home, Ports ports) {
        this.home = home;
        this.supplier = new MallClient(ports.address(Port.SUPPLIER));
    }

    boolean areCardsDeclined() {
        return areCardsDeclined;
    }

    /// All processes but this one.
    List<Target> targets() {
        List<Future<Target>> targets;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            targets =
                    processes().entrySet().stream()
                            .map(process ->
                                    threads.submit(
                                            () -> target(process.getKey(), process.getValue())))
                            .toList();
        }
        return targets.stream().map(Future::resultNow).toList();
    }

    boolean areAllReady() {
        return targets().stream().allMatch(target -> target.state().equals(READY));
    }

    /// Returns false if the process does not exist or does not offer this now.
    synchronized boolean inject(Fault fault, String process) {
        var components = processes().get(process);
        if (components == null || !target(process, components).faults().contains(fault)) {
            return false;
        }
        switch (fault) {
            case KILL -> components.forEach(Component::kill);
            case START -> components.forEach(Component::start);
            case CUT_OFF ->
                    components.forEach(component -> component.process().ifPresent(this::cutOff));
            case SLOW_SUPPLIER -> produceIn(SLOW);
            case FAST_SUPPLIER -> produceIn(NORMAL);
            case DECLINE_CARDS -> areCardsDeclined = true;
            case ACCEPT_CARDS -> areCardsDeclined = false;
        }
        return true;
    }

    private Map<String, List<Component>> processes() {
        // Demos change the settings.
        var settings = Settings.load(home).orElse(Settings.DEFAULT);
        return new Components(home, settings)
                .all().stream()
                        .filter(component -> !component.name().equals(Components.FAULT_PANEL))
                        .collect(groupingBy(Component::processName, LinkedHashMap::new, toList()));
    }

    /// @param components the components that run in the process
    private Target target(String name, List<Component> components) {
        if (!components.getFirst().isRunning()) {
            return new Target(name, "stopped", List.of(Fault.START));
        }
        var shell = cutOff;
        if (name.equals("kafka") && shell != null && shell.isAlive()) {
            return new Target(name, "cut off", List.of());
        }
        var state =
                components.stream()
                        .map(Component::state)
                        .filter(it -> !it.equals(READY))
                        .findFirst()
                        .orElse(READY);
        var faults =
                switch (name) {
                    case "kafka" -> List.of(Fault.KILL, Fault.CUT_OFF);
                    case "simulators" ->
                            List.of(
                                    Fault.KILL,
                                    isSupplierSlow() ? Fault.FAST_SUPPLIER : Fault.SLOW_SUPPLIER);
                    case "payments" ->
                            List.of(
                                    Fault.KILL,
                                    areCardsDeclined ? Fault.ACCEPT_CARDS : Fault.DECLINE_CARDS);
                    default -> List.of(Fault.KILL);
                };
        return new Target(name, state, faults);
    }

    private void cutOff(ProcessHandle process) {
        try {
            cutOff = new ProcessBuilder("sh", "-c", CUT_OFF, "" + process.pid()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void produceIn(Duration time) {
        supplier.put("/production", null, Map.of("time", time.toString())).expect(200);
    }

    private boolean isSupplierSlow() {
        try {
            var production = supplier.get("/production", null).expect(200).body();
            return production.get("time").asString().equals(SLOW.toString());
        } catch (UncheckedIOException _) {
            // It is still starting.
            return false;
        }
    }

    /// @param state the state, in one word
    record Target(String name, String state, List<Fault> faults) {}
}
