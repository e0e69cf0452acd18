package com.winemall.local.command;

import com.winemall.local.parts.MallHome;
import com.winemall.local.parts.Part;
import com.winemall.local.parts.Parts;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/// Changes the instances of a service without failed requests. A new instance is added to the
/// gateway's list when it is ready. An old one is removed from the list first, and serves until the
/// gateway has read it.
public final class ServiceScaler {

    private final Parts parts;
    private final PartStarter starter;
    private final PrintWriter out;

    public ServiceScaler(MallHome home, Parts parts, PrintWriter out) {
        this.parts = parts;
        this.starter = new PartStarter(home, out);
        this.out = out;
    }

    /// Returns when exactly this number of instances runs and all are ready.
    public void scale(String service, int count) {
        var desired = parts.instances(service, count);
        starter.start(desired);
        parts.register(service, desired);
        parts.instances(service, Parts.INSTANCES_MAX + 1).stream()
                .filter(part -> !desired.contains(part) && part.isRunning())
                .toList()
                .reversed()
                .forEach(this::stop);
    }

    /// Replaces one instance after the other. An additional instance runs meanwhile, and is stopped
    /// at the end. If a new instance does not become ready, the others go on.
    public void roll(String service) {
        var instances = parts.instances(service);
        var all = parts.instances(service, instances.size() + 1);
        var surgeInstance = all.getLast();
        starter.start(List.of(surgeInstance));
        parts.register(service, all);
        for (var instance : instances) {
            List<Part> others = new ArrayList<>(all);
            others.remove(instance);
            parts.register(service, others);
            stop(instance);
            starter.start(List.of(instance));
            parts.register(service, all);
        }
        parts.register(service, instances);
        stop(surgeInstance);
    }

    private void stop(Part part) {
        long startedAt = System.nanoTime();
        part.stop();
        out.printf(
                "  %-22s stopped after %4.1f s%n", part.name(), (System.nanoTime() - startedAt) / 1e9);
        out.flush();
    }
}
