package com.winemall.local.bench;

import com.winemall.local.parts.Part;
import com.winemall.local.parts.Parts;
import com.winemall.local.parts.ProcessCost;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// CPU time and memory of all parts at one moment.
///
/// @param parts the cost per process name; services that share a process are one entry
/// @param generator CPU time of this process, which generates the load
public record Costs(Map<String, ProcessCost> parts, Duration generator) {

    /// Simulators and the fault panel, which do not count as the mall's CPU time.
    static final Set<String> EXCLUDED_FROM_TOTAL = Set.of("simulators", "payments", Parts.FAULT_PANEL);

    public static Costs now(Parts parts) {
        Map<String, ProcessCost> costs = new LinkedHashMap<>();
        var sharing = parts.areSeparate() ? List.<Part>of() : parts.allServices();
        for (Part part : parts.all()) {
            var name = sharing.contains(part) ? "all services" : part.name();
            part.process().ifPresent(process -> costs.put(name, ProcessCost.of(process)));
        }
        return new Costs(
                costs, ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO));
    }

    /// CPU time of a part since an earlier moment, or since its start if it was restarted in
    /// between.
    Duration since(Costs earlier, String part) {
        var now = parts.get(part);
        var then = earlier.parts.get(part);
        if (now == null) {
            return Duration.ZERO;
        }
        return then == null || then.pid() != now.pid() ? now.cpu() : now.cpu().minus(then.cpu());
    }

    /// CPU time of the services and their servers.
    public Duration mallSince(Costs earlier) {
        return parts.keySet().stream()
                .filter(part -> !EXCLUDED_FROM_TOTAL.contains(part))
                .map(part -> since(earlier, part))
                .reduce(Duration.ZERO, Duration::plus);
    }

    Duration generatorSince(Costs earlier) {
        return generator.minus(earlier.generator);
    }

    long residentBytes() {
        return parts.values().stream().mapToLong(ProcessCost::residentBytes).sum();
    }
}
