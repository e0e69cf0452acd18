package com.winemall.order.sales;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.SaleId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;

/// Runs the verifier with which customers check the admission log of a sale.
final class LogVerifier {

    private static final Path SOURCE_FILE =
            Path.of("..", "docs", "reference", "VerifyAdmissions.java");
    private static final long TIMEOUT_SECONDS = 60;

    private final Path directory;
    private final String sale;
    private final Path keys;

    /// Compiles the verifier once: started from its source, each run would take seconds.
    ///
    /// @param keys as the service publishes them
    LogVerifier(Path directory, SaleId sale, String keys) throws IOException {
        this.directory = directory;
        this.sale = sale.toString();
        this.keys = Files.writeString(directory.resolve("keys.json"), keys);
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        int status =
                javac.run(
                        System.out,
                        System.err,
                        "-proc:none",
                        // Without it, javac would open all jars of the tests.
                        "--class-path=" + directory,
                        "-d",
                        directory.toString(),
                        SOURCE_FILE.toString());
        assertThat(status).as("exit status of javac").isZero();
    }

    /// A forged log with valid hashes.
    String linked(List<String> lines) throws NoSuchAlgorithmException {
        var log = new StringBuilder();
        var previous = sale;
        for (var line : lines) {
            previous = line.replaceFirst("(?<=\"previous\":\")[^\"]*", sha256(previous));
            log.append(previous).append('\n');
        }
        return log.toString();
    }

    private static String sha256(String text) throws NoSuchAlgorithmException {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    }

    /// @return the output, errors included
    String verify(String log, String receipt, String... lotteryHash)
            throws IOException, InterruptedException {
        var admissions = Files.writeString(directory.resolve("admissions.ndjson"), log);
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "--class-path=" + directory,
                                "VerifyAdmissions",
                                sale,
                                admissions.toString(),
                                receipt,
                                keys.toString()));
        command.addAll(List.of(lotteryHash));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as("has ended").isTrue();
        return output;
    }
}
