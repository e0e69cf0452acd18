package com.winemall.local.components;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.HistogramLogProcessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The program is one that comes with HdrHistogram.
@Tag("slow")
class StartCacheTest {

    private static final String FROM_THE_CACHE =
            "HistogramLogProcessor source: shared objects file";

    @TempDir private Path directory;

    @Test
    void the_second_start_loads_its_classes_from_the_cache_until_a_jar_changes()
            throws IOException, URISyntaxException {
        var library =
                HistogramLogProcessor.class.getProtectionDomain().getCodeSource().getLocation();
        var jar = Files.copy(Path.of(library.toURI()), directory.resolve("program.jar"));
        var options = List.of("-XX:+UseSerialGC", "-cp", jar.toString());
        var home = MallHome.of(directory);
        var cache = new StartCache(home, "program", options);
        assertThat(loadedClasses(options, cache)).doesNotContain(FROM_THE_CACHE);

        cache.makeInBackground();

        // It is made with the lowest priority, while other tests run.
        await().atMost(Duration.ofMinutes(5))
                .until(() -> cache.use().getFirst().startsWith("-XX:SharedArchiveFile"));
        assertThat(loadedClasses(options, cache)).contains(FROM_THE_CACHE);

        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        assertThat(new StartCache(home, "program", options).use())
                .singleElement()
                .asString()
                .startsWith("-XX:DumpLoadedClassList");
        try (var caches = Files.list(home.startCaches().resolve("program"))) {
            assertThat(caches).as("the old cache is deleted").hasSize(1);
        }
    }

    private static String loadedClasses(List<String> options, StartCache cache) throws IOException {
        List<String> command = new ArrayList<>(List.of(JvmLauncher.java(), "-Xlog:class+load"));
        command.addAll(options);
        command.addAll(cache.use());
        command.addAll(List.of(HistogramLogProcessor.class.getName(), "-h"));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
