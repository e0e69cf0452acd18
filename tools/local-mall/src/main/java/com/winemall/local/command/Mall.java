package com.winemall.local.command;

import static java.util.stream.Collectors.joining;

import com.winemall.local.client.CustomerFactory;
import com.winemall.local.components.Component;
import com.winemall.local.components.ComponentStopper;
import com.winemall.local.components.Components;
import com.winemall.local.components.ProcessCost;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/// `./mall`: the whole shop on one machine.
@Command(
        name = "mall",
        description = "Run WineMall on one machine, to try it or to develop against it.",
        mixinStandardHelpOptions = true,
        scope = CommandLine.ScopeType.INHERIT,
        subcommands = {
            UpCommand.class,
            DemoCommand.class,
            BenchCommand.class,
            CommandLine.HelpCommand.class
        })
public final class Mall {

    /// In the order of the help.
    private static final List<String> COMMANDS =
            List.of(
                    "up",
                    "down",
                    "status",
                    "logs",
                    "kill",
                    "start",
                    "scale",
                    "roll",
                    "customers",
                    "demo",
                    "bench",
                    "help");

    private static final String COMPONENT = "Use order-service#2 for the second instance.";
    private static final int CUSTOMERS_MAX = 10_000;

    @Spec CommandSpec spec;

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        var commandLine =
                new CommandLine(new Mall())
                        .registerConverter(Duration.class, Mall::duration)
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setExecutionExceptionHandler(Mall::failed);
        var commands = commandLine.getCommandSpec();
        COMMANDS.forEach(name -> commands.addSubcommand(name, commands.removeSubcommand(name)));
        commands.usageMessage().synopsisSubcommandLabel("COMMAND");
        // Added after the commands are sorted, because each would inherit it a second time.
        var data =
                OptionSpec.builder("--data")
                        .type(Path.class)
                        .paramLabel("DIRECTORY")
                        .description(
                                "Data directory (default: .winemall in a checkout, otherwise"
                                        + " ~/.local/share/winemall).")
                        .scopeType(CommandLine.ScopeType.INHERIT)
                        .build();
        commands.addOption(data);
        return commandLine.setExecutionStrategy(parsed -> {
            Optional.<Path>ofNullable(data.getValue()).ifPresent(Invocation::useData);
            return new CommandLine.RunLast().execute(parsed);
        });
    }

    /// Prints a [CommandFailedException], which the user can solve, as one line; anything else is a
    /// bug and gets its stack trace.
    private static int failed(
            Exception failure, CommandLine commandLine, CommandLine.ParseResult parsed)
            throws Exception {
        if (failure instanceof CommandFailedException) {
            commandLine.getErr().println(failure.getMessage());
            return CommandLine.ExitCode.SOFTWARE;
        }
        throw failure;
    }

    /// `20s`, `5m`, `1h`, or ISO-8601.
    private static Duration duration(String text) {
        return Duration.parse(text.startsWith("P") ? text : "PT" + text.toUpperCase(Locale.ROOT));
    }

    @Command(description = "Stop the mall, and keep its data.")
    void down() {
        var components = Context.current().components();
        if (!components.isAnyRunning()) {
            out().println("The mall is not running.");
            return;
        }
        out().println("Stopping the mall");
        long startedAt = System.nanoTime();
        ComponentStopper.stopAll(components);
        out().printf("The mall stopped in %.1f s.%n", (System.nanoTime() - startedAt) / 1e9);
    }

    @Command(
            description = "Show the state, memory and CPU time of each process, and the addresses.")
    void status() {
        var context = Context.current();
        long totalMemory = 0;
        Set<Long> counted = new HashSet<>();
        out().printf(
                        "%-22s %-9s %8s %17s %10s %9s%n",
                        "component", "state", "pid", "port", "memory", "CPU");
        for (var component : context.components().all()) {
            var ports = component.ports().stream().map(String::valueOf).collect(joining(","));
            var process = component.process().orElse(null);
            if (process == null) {
                out().printf("%-22s %-9s %8s %17s%n", component.name(), "stopped", "", ports);
                continue;
            }
            out().printf(
                            "%-22s %-9s %8d %17s ",
                            component.name(), component.state(), process.pid(), ports);
            if (!counted.add(process.pid())) {
                out().println("  (same process)");
                continue;
            }
            var cost = ProcessCost.of(process);
            totalMemory += cost.residentBytes();
            out().printf(
                            "%7d MB %7.1f s%n",
                            cost.residentBytes() / (1024 * 1024), cost.cpu().toMillis() / 1000.0);
        }
        out().printf("%-22s %44d MB%n", "total", totalMemory / (1024 * 1024));
        if (!counted.isEmpty()) {
            out().printf("%n%s", AddressList.of(context));
        }
    }

    @Command(description = "Show the log of a service or server.")
    void logs(
            @Parameters(paramLabel = "COMPONENT", description = COMPONENT) String name,
            @Option(
                            names = "-n",
                            paramLabel = "<lines>",
                            defaultValue = "100",
                            description = "Number of lines (default: ${DEFAULT-VALUE}).")
                    int lines)
            throws IOException {
        var context = Context.current();
        var log = context.home().log(context.component(name).name());
        if (Files.notExists(log)) {
            throw new CommandFailedException(name + " has no log output yet");
        }
        try (var counted = Files.lines(log);
                var all = Files.lines(log)) {
            all.skip(Math.max(0, counted.count() - lines)).forEach(out()::println);
        }
    }

    @Command(description = "Kill a service or server (SIGKILL).")
    void kill(@Parameters(paramLabel = "COMPONENT", description = COMPONENT) String name) {
        var context = Context.current();
        var component = context.component(name);
        if (!component.isRunning()) {
            throw new CommandFailedException(name + " is not running");
        }
        var sameProcess = context.sameProcess(component).stream().map(Component::name).toList();
        component.kill();
        out().println(
                        sameProcess.size() == 1
                                ? name + " was killed"
                                : "killed the process of " + String.join(", ", sameProcess));
    }

    @Command(description = "Start a stopped service or server and wait until it is ready.")
    void start(@Parameters(paramLabel = "COMPONENT", description = COMPONENT) String name) {
        var context = Context.current();
        var component = context.component(name);
        component.start();
        new ComponentStarter(context.home(), out()).start(context.sameProcess(component));
        out().println(name + " is ready");
    }

    @Command(description = "Scale a service and wait until its instances are ready.")
    void scale(
            @Parameters(index = "0", paramLabel = "SERVICE") String service,
            @Parameters(
                            index = "1",
                            paramLabel = "N",
                            description = "From 1 to " + Components.INSTANCES_MAX)
                    int count) {
        var context = Context.current();
        context.requireScalable(service);
        if (count < 1 || count > Components.INSTANCES_MAX) {
            throw new CommandFailedException(
                    "A service must have 1 to "
                            + Components.INSTANCES_MAX
                            + " instances, not "
                            + count);
        }
        context.requireRunning();
        new ServiceScaler(context.home(), context.components(), out()).scale(service, count);
        context.settings().withInstances(service, count).save(context.home());
        out().printf("%s: %d%n", service, count);
    }

    @Command(
            description =
                    "Update a service to the latest build with a zero-downtime "
                            + "rolling restart.")
    void roll(@Parameters(paramLabel = "SERVICE") String service) {
        var context = Context.current();
        context.requireScalable(service);
        context.requireRunning();
        if (context.components().instances(service).stream().noneMatch(Component::isRunning)) {
            throw new CommandFailedException(
                    service
                            + " is not running; start it with "
                            + Invocation.command("start " + service));
        }
        new ServiceScaler(context.home(), context.components(), out()).roll(service);
        out().println(service + " was replaced");
    }

    @Command(
            description =
                    "Create load test customers and write their access tokens to "
                            + "customers.json in the data directory.")
    void customers(@Parameters(paramLabel = "N") int count) {
        if (count < 1 || count > CUSTOMERS_MAX) {
            throw new CommandFailedException("N must be between 1 and " + CUSTOMERS_MAX);
        }
        var context = Context.current();
        var customers = new CustomerFactory(context.ports(), context.adminToken()).create(count);
        var file = context.home().customers();
        JsonMapper.shared().writeValue(file, customers);
        out().printf("%d customers written to %s%n", customers.size(), file);
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
