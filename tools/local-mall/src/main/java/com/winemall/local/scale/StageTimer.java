package com.winemall.local.scale;

import com.sun.management.OperatingSystemMXBean;
import com.winemall.local.bench.Costs;
import com.winemall.local.components.Components;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/// Measures the stages of one run.
final class StageTimer {

    private final OperatingSystemMXBean host =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final List<Stage> stages = new ArrayList<>();
    private final BrokerClient broker;
    private final Components components;

    StageTimer(Components components, BrokerClient broker) {
        this.components = components;
        this.broker = broker;
    }

    void drain(String name, Input input, Backlog backlog) {
        time(name, backlog.size(), broker.prepare(input, backlog));
    }

    void time(String name, int orders, Runnable work) {
        var before = Costs.now(components);
        // Each call returns the load since the previous one.
        host.getCpuLoad();
        long startedAt = System.nanoTime();
        work.run();
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        double hostCpu = host.getCpuLoad();
        double cpuSeconds = Costs.now(components).mallSince(before).toMillis() / 1e3;
        stages.add(
                new Stage(
                        name,
                        orders,
                        seconds,
                        cpuSeconds / seconds / host.getAvailableProcessors(),
                        hostCpu));
    }

    List<Stage> stages() {
        return List.copyOf(stages);
    }

    /// @param mallCpu the share of all cores that the service and its servers used, from 0 to 1
    /// @param hostCpu the share that all processes used
    record Stage(String name, int orders, double seconds, double mallCpu, double hostCpu) {

        double perSecond() {
            return orders / seconds;
        }
    }
}
