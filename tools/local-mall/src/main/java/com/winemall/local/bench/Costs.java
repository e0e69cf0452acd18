package com.winemall.local.bench;

import com.winemall.local.components.Component;
import com.winemall.local.components.Components;
import com.winemall.local.components.ProcessCost;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// CPU time and memory of all components at one moment.
///
/// @param components the cost per process name; services that share a process are one entry
/// @param generator CPU time of this process, which generates the load
public record Costs(Map<String, ProcessCost> components, Duration generator) {

    /// Simulators and the fault panel, which do not count as the mall's CPU time.
    static final Set<String> EXCLUDED_FROM_TOTAL =
            Set.of("simulators", "payments", Components.FAULT_PANEL);

    public static Costs now(Components components) {
        Map<String, ProcessCost> costs = new LinkedHashMap<>();
        var sharing = components.areSeparate() ? List.<Component>of() : components.allServices();
        for (Component component : components.all()) {
            var name = sharing.contains(component) ? "all services" : component.name();
            component.process().ifPresent(process -> costs.put(name, ProcessCost.of(process)));
        }
        return new Costs(
                costs, ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO));
    }

    /// CPU time of a component since an earlier moment, or since its start if it was restarted in
    /// between.
    Duration since(Costs earlier, String component) {
        var now = components.get(component);
        var then = earlier.components.get(component);
        if (now == null) {
            return Duration.ZERO;
        }
        return then == null || then.pid() != now.pid() ? now.cpu() : now.cpu().minus(then.cpu());
    }

    /// CPU time of the services and their servers.
    public Duration mallSince(Costs earlier) {
        return components.keySet().stream()
                .filter(component -> !EXCLUDED_FROM_TOTAL.contains(component))
                .map(component -> since(earlier, component))
                .reduce(Duration.ZERO, Duration::plus);
    }

    Duration generatorSince(Costs earlier) {
        return generator.minus(earlier.generator);
    }

    long residentBytes() {
        return components.values().stream().mapToLong(ProcessCost::residentBytes).sum();
    }
}
