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
    private final PartStarter starting;
    private final PrintWriter out;

    public ServiceScaler(MallHome home, Parts parts, PrintWriter out) {
        this.parts = parts;
        this.starting = new PartStarter(home, out);
        this.out = out;
    }

    /// Returns when exactly this number of instances runs and all are ready.
    public void scale(String service, int count) {
        var wanted = parts.instances(service, count);
        starting.start(wanted);
        parts.offer(service, wanted);
        parts.instances(service, Parts.INSTANCES_MAX + 1).stream()
                .filter(part -> !wanted.contains(part) && part.isRunning())
                .toList()
                .reversed()
                .forEach(this::end);
    }

    /// Replaces one instance after the other. An additional instance runs meanwhile, and is stopped
    /// at the end. If a new instance does not become ready, the others go on.
    public void roll(String service) {
        var instances = parts.instances(service);
        var all = parts.instances(service, instances.size() + 1);
        var standIn = all.getLast();
        starting.start(List.of(standIn));
        parts.offer(service, all);
        for (var instance : instances) {
            List<Part> others = new ArrayList<>(all);
            others.remove(instance);
            parts.offer(service, others);
            end(instance);
            starting.start(List.of(instance));
            parts.offer(service, all);
        }
        parts.offer(service, instances);
        end(standIn);
    }

    private void end(Part part) {
        long began = System.nanoTime();
        part.stop();
        out.printf(
                "  %-22s stopped after %4.1f s%n", part.name(), (System.nanoTime() - began) / 1e9);
        out.flush();
    }
}
