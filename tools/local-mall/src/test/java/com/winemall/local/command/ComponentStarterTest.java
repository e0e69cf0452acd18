package com.winemall.local.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.local.components.Component;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.StartLog;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComponentStarterTest {

    @TempDir private Path directory;

    private final List<String> launched = new CopyOnWriteArrayList<>();
    private final StringWriter output = new StringWriter();
    private ComponentStarter starter;

    @BeforeEach
    void prepare() {
        var home = new MallHome(directory, directory);
        starter = new ComponentStarter(home, new PrintWriter(output));
    }

    @Test
    void the_failure_names_all_components_that_did_not_start_and_the_others_are_ready() {
        var good = new FakeComponent("good", false);
        var started =
                starter.begin(
                        List.of(
                                new FakeComponent("one", true),
                                good,
                                new FakeComponent("other", true)));

        assertThatThrownBy(started::await)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContainingAll("one failed to start", "other failed to start")
                .hasMessageNotContaining("good");

        assertThat(good.isReady()).isTrue();
    }

    @Test
    void a_component_that_became_ready_before_its_turn_is_reported_unless_it_already_ran() {
        var running = new FakeComponent("running", false);
        running.start();
        var service = new FakeComponent("service", false);
        var gateway = new FakeComponent("gateway", false);
        service.sameProcess = List.of(gateway);

        starter.start(List.of(running, service, gateway));

        assertThat(output.toString().lines())
                .map(line -> line.replaceFirst(" +ready after .*", "").strip())
                .containsExactly("service", "gateway");
    }

    @Test
    void no_component_is_started_after_a_cancellation() {
        var late = new FakeComponent("late", false);
        starter.cancel();

        var started = starter.begin(List.of(late));

        assertThatThrownBy(started::await).hasMessage("late was not started");
        assertThat(late.isRunning()).isFalse();
    }

    @Test
    void the_gateway_starts_last_even_if_a_service_has_failed() {
        var components =
                List.<Component>of(
                        new FakeComponent("gateway", false),
                        new FakeComponent("broken", true),
                        new FakeComponent("good", false));

        assertThatThrownBy(() -> starter.start(components)).hasMessageContaining("broken");

        assertThat(launched).hasSize(3).endsWith("gateway");
    }

    @Test
    void a_port_that_is_taken_is_named_and_nothing_starts() throws IOException {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var gateway = new FakeComponent("gateway", false);
            gateway.ports = List.of(other.getLocalPort());

            assertThatThrownBy(
                            () -> starter.start(List.of(new FakeComponent("good", false), gateway)))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContainingAll("port " + other.getLocalPort(), "gateway", "--port");
            assertThat(launched).isEmpty();
        }
    }

    @Test
    void a_failure_is_explained_by_the_report_of_this_start() throws IOException {
        var report = "\nDescription:\n\n%s\n\nAction:\n\nUse --fresh\n";
        var file =
                Files.writeString(
                        directory.resolve("one.log"), report.formatted("An earlier cause"));
        var log = StartLog.fromNowOn(file);
        assertThat(log.explanation()).isEmpty();

        Files.writeString(file, report.formatted("Another schema"), StandardOpenOption.APPEND);

        assertThat(log.explanation()).isEqualTo("\n  Another schema\n  Use --fresh");
    }

    @Test
    void a_service_that_rejects_its_database_passes_on_the_advice_to_start_fresh()
            throws IOException {
        var log = new MallHome(directory, directory).log("one");
        Files.createDirectories(log.getParent());
        var service = new FakeComponent("one", true);
        service.logged = "\nDescription:\n\nIncompatible\n\nAction:\n\nRun ./mall up --fresh\n";

        assertThatThrownBy(() -> starter.start(List.of(service)))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("Incompatible\n  Run ./mall up --fresh");
    }

    /// Runs in this process.
    private final class FakeComponent implements Component {

        private final String name;
        private final boolean fails;
        private volatile boolean runs;
        private List<Integer> ports = List.of();
        private List<FakeComponent> sameProcess = List.of();
        private String logged = "";

        FakeComponent(String name, boolean fails) {
            this.name = name;
            this.fails = fails;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public List<Integer> ports() {
            return ports;
        }

        @Override
        public Optional<ProcessHandle> process() {
            return runs ? Optional.of(ProcessHandle.current()) : Optional.empty();
        }

        @Override
        public void start() {
            launched.add(name);
            if (!logged.isEmpty()) {
                try {
                    Files.writeString(new MallHome(directory, directory).log(name), logged);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            runs = true;
            sameProcess.forEach(other -> other.runs = true);
        }

        @Override
        public boolean isReady() {
            return runs && !fails;
        }

        @Override
        public boolean hasFailed() {
            return runs && fails;
        }

        @Override
        public void stop() {
            runs = false;
        }

        @Override
        public void kill() {
            runs = false;
        }
    }
}
