package com.winemall.local.components;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A JVM with one megabyte of direct memory asks for two.
class OutOfMemoryIT {

    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"all-in-one", "gateway", "simulators"})
    void a_process_exits_without_direct_memory(String program) throws Exception {
        var options = JvmLauncher.optionsOfImage(Path.of("../.."), program);
        var classes =
                Path.of(Program.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<String> command = new ArrayList<>(options);
        command.addFirst(JvmLauncher.java());
        command.addAll(
                List.of(
                        "-XX:MaxDirectMemorySize=1m",
                        "-cp",
                        classes.toString(),
                        Program.class.getName()));

        var process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();

        assertThat(process.getInputStream().readAllBytes())
                .asString()
                .contains("direct buffer memory")
                .doesNotContain("still running");
        assertThat(process.waitFor()).isNotZero();
    }

    /// Catches the error, as Netty does.
    static final class Program {

        public static void main(String[] arguments) {
            try {
                System.out.println(ByteBuffer.allocateDirect(2 * 1024 * 1024));
            } catch (OutOfMemoryError _) {
                System.out.println("still running");
            }
        }
    }
}
