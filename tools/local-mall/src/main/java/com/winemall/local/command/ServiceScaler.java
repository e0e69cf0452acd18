package com.winemall.local.command;

import com.winemall.local.components.Component;
import com.winemall.local.components.Components;
import com.winemall.local.components.MallHome;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/// Changes the instances of a service without failed requests. A new instance is added to the
/// gateway's list when it is ready. An old one is removed from the list first, and serves until the
/// gateway has read it.
public final class ServiceScaler {

    private final Components components;
    private final ComponentStarter starter;
    private final PrintWriter out;

    public ServiceScaler(MallHome home, Components components, PrintWriter out) {
        this.components = components;
        this.starter = new ComponentStarter(home, out);
        this.out = out;
    }

    /// Returns when exactly this number of instances runs and all are ready.
    public void scale(String service, int count) {
        var desired = components.instances(service, count);
        starter.start(desired);
        components.register(service, desired);
        components.instances(service, Components.INSTANCES_MAX + 1).stream()
                .filter(component -> !desired.contains(component) && component.isRunning())
                .toList()
                .reversed()
                .forEach(this::stop);
    }

    /// Replaces one instance after the other. An additional instance runs meanwhile, and is stopped
    /// at the end. If a new instance does not become ready, the others go on.
    public void roll(String service) {
        var instances = components.instances(service);
        var all = components.instances(service, instances.size() + 1);
        var surgeInstance = all.getLast();
        starter.start(List.of(surgeInstance));
        components.register(service, all);
        for (var instance : instances) {
            List<Component> others = new ArrayList<>(all);
            others.remove(instance);
            components.register(service, others);
            stop(instance);
            starter.start(List.of(instance));
            components.register(service, all);
        }
        components.register(service, instances);
        stop(surgeInstance);
    }

    private void stop(Component component) {
        long startedAt = System.nanoTime();
        component.stop();
        out.printf(
                "  %-22s stopped after %4.1f s%n",
                component.name(), (System.nanoTime() - startedAt) / 1e9);
        out.flush();
    }
}
