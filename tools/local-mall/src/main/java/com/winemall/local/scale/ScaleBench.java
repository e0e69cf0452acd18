package com.winemall.local.scale;

import com.winemall.embedded.TcpProxy;
import com.winemall.local.components.Component;
import com.winemall.local.components.Components;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Lets 4, 2 and 1 instances of a service drain the same backlog. Added database latency keeps the
/// cores mostly idle, so the ratio shows lock contention and partitioning.
public final class ScaleBench {

    /// Descending, so that JIT warm-up favours the single instance and cannot inflate the ratio.
    private static final List<Integer> INSTANCES = List.of(4, 2, 1);

    /// The size of warm-up backlogs. With large ones, cold instances would exceed their timeouts.
    private static final int SMALL_BACKLOG = 400;

    private final Components components;
    private final TcpProxy postgres;
    private final Duration latency;
    private final int orders;
    private final PrintWriter out;

    /// @param postgres the proxy through which the services connect
    /// @param latency the time added to each round trip
    public ScaleBench(
            Components components,
            TcpProxy postgres,
            Duration latency,
            int orders,
            PrintWriter out) {
        this.components = components;
        this.postgres = postgres;
        this.latency = latency;
        this.orders = orders;
        this.out = out;
    }

    public List<Component> servers(Scenario scenario) {
        return scenario.servers().stream()
                .map(name -> components.find(name).orElseThrow())
                .toList();
    }

    public List<Component> instances(Scenario scenario) {
        return components.instances(scenario.service, INSTANCES.getFirst());
    }

    /// Measures a scenario whose [#servers] and [#instances] are ready.
    ///
    /// @throws IllegalStateException if any order was not processed correctly
    public void run(Scenario scenario) throws SQLException {
        var workload = scenario.workload();
        List<List<StageTimer.Stage>> runs = new ArrayList<>();
        try (var broker = new BrokerClient(components.ports());
                var database = new DatabaseClient(components.ports(), scenario.database)) {
            scaleDown(scenario, INSTANCES.getFirst(), broker);
            for (int warmedUp = 0; warmedUp < orders; warmedUp += SMALL_BACKLOG) {
                drain(workload, SMALL_BACKLOG, broker, database);
            }
            for (int count : INSTANCES) {
                scaleDown(scenario, count, broker);
                database.execute("vacuum analyze");
                postgres.delay(latency.dividedBy(2));
                // Opens connections, and loads the handled offsets of reassigned partitions.
                drain(workload, SMALL_BACKLOG, broker, database);
                runs.add(drain(workload, orders, broker, database));
                postgres.delay(Duration.ZERO);
            }
        }
        print(runs);
    }

    private void scaleDown(Scenario scenario, int count, BrokerClient broker) {
        instances(scenario).parallelStream().skip(count).forEach(Component::stop);
        scenario.workload().inputs().forEach(input -> broker.awaitStable(input, count));
    }

    private List<StageTimer.Stage> drain(
            Workload workload, int size, BrokerClient broker, DatabaseClient database) {
        var timer = new StageTimer(components, broker);
        workload.run(
                Backlog.of(size, broker.partitions(workload.inputs().getFirst())), database, timer);
        return timer.stages();
    }

    private void print(List<List<StageTimer.Stage>> runs) {
        out.println(
                "  stage            instances  verified  seconds  per second  ratio  mall CPU  host CPU");
        var single = runs.getLast();
        for (int i = 0; i < single.size(); i++) {
            for (int run = runs.size() - 1; run >= 0; run--) {
                var stage = runs.get(run).get(i);
                out.printf(
                        "  %-16s %9d %9d %8.1f %11.0f %6.2f %7.0f %% %7.0f %%%n",
                        stage.name(),
                        INSTANCES.get(run),
                        stage.orders(),
                        stage.seconds(),
                        stage.perSecond(),
                        stage.perSecond() / single.get(i).perSecond(),
                        100 * stage.mallCpu(),
                        100 * stage.hostCpu());
            }
        }
        out.flush();
    }
}
