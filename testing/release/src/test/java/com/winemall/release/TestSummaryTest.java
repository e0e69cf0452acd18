package com.winemall.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `tools/test-summary`, whose output also decides whether CI passes.
class TestSummaryTest {

    private static final String JOURNEY =
            """
            <properties><property name="embedded.redis.version" value="Valkey 9.1.0"/></properties>
            <testcase classname="com.winemall.shop.journeys.PayingIT" name="pays"/>
            <testcase classname="com.winemall.shop.journeys.PayingIT" name="refunds">
              <flakyError message="too slow"><stackTrace>trace</stackTrace></flakyError>
            </testcase>
            """;
    private static final String PROBLEMS =
            """
            <testcase classname="a.StockTest" name="holds">
              <failure message="expected 1&#10;but was 2">trace</failure>
              <system-out><![CDATA[<testcase name="only output"/>]]></system-out>
            </testcase>
            <testcase classname="a.StockTest" name="types">
              <skipped>org.opentest4j.TestAbortedException: Assumption failed: Install npm
                at a.StockTest</skipped>
            </testcase>
            <testcase classname="a.StockTest" name="lints"><skipped message="Install npm"/></testcase>
            """;

    @TempDir static Path classes;
    @TempDir Path project;

    @BeforeAll
    static void compile() throws IOException {
        // Does what Ant does in the root pom.
        var build =
                Files.writeString(
                        classes.resolve("Build.java"),
                        """
                        class Build {
                            public static void main(String[] arguments) {
                                var task = new TestSummary();
                                task.setRoot(new java.io.File(arguments[0]));
                                task.setTags("(!slow | smoke) & !nightly");
                                task.execute();
                            }
                        }
                        """);
        var source = Project.ROOT.resolve("tools/test-summary/TestSummary.java");
        var arguments =
                new String[] {"-proc:none", "-d", classes.toString(), "" + source, "" + build};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }

    @Test
    void the_summary_counts_only_the_reports_of_this_build() throws Exception {
        var later = FileTime.from(Instant.now().plus(Duration.ofHours(1)));
        Files.setLastModifiedTime(report("shop", "PayingIT", JOURNEY), later);
        Files.setLastModifiedTime(report("stock", "a.StockTest", PROBLEMS), later);
        report("earlier", "a.StockTest", PROBLEMS);

        assertThat(run("Build"))
                .isEqualTo(
                        """

                        Test summary
                          Tests     2 passed, 1 failed, 2 skipped
                          Journeys  2 passed, 0 failed, 0 skipped
                                    Paying
                          Redis     Valkey 9.1.0
                          Failed    StockTest#holds
                          Flaky     PayingIT#refunds
                          Skipped   2 in StockTest: Install npm
                          Not run   slow tests and the services' integration tests: mvn verify -Pslow
                                    format check, Error Prone and NullAway: .ci/run
                                    nightly tests: .ci/full
                        """);
    }

    @Test
    void a_build_without_tests_prints_no_summary() throws Exception {
        report("earlier", "a.StockTest", PROBLEMS);

        assertThat(run("Build")).isEmpty();
    }

    @Test
    void ci_gets_one_line_per_test_and_one_per_empty_or_truncated_report() throws Exception {
        report("a", "a.StockTest", PROBLEMS);
        report("b", "b.ChartIT", "");
        Files.writeString(report("c", "c.KilledIT", ""), "<testsuite>");

        assertThat(run("TestSummary").lines())
                .hasSize(5)
                .startsWith(
                        "failed a.StockTest#holds: expected 1 but was 2",
                        "skipped a.StockTest#types: Install npm",
                        "skipped a.StockTest#lints: Install npm",
                        "skipped b.ChartIT: is a program missing, or a port taken?")
                .anyMatch(line -> line.startsWith("failed c.KilledIT: unreadable report"));
    }

    private Path report(String module, String suite, String content) throws IOException {
        var reports = Files.createDirectories(project.resolve(module + "/target/failsafe-reports"));
        return Files.writeString(
                reports.resolve("TEST-" + suite + ".xml"),
                "<testsuite>" + content + "</testsuite>");
    }

    private String run(String mainClass) throws Exception {
        var java = String.join(File.separator, System.getProperty("java.home"), "bin", "java");
        var process =
                new ProcessBuilder(java, "-cp", classes.toString(), mainClass, project.toString())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).isZero();
        return output;
    }
}
