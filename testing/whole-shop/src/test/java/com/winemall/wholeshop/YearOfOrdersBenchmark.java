package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;

/// Times the requests behind each page of the console. The target is for two idle cores.
class YearOfOrdersBenchmark extends YearOfOrdersIT {

    private static final Duration TARGET = Duration.ofSeconds(1);

    private final List<String> slowPages = new ArrayList<>();

    @Override
    void checkResponses(String path, Map<String, Integer> calls) {
        long start = System.nanoTime();
        super.checkResponses(path, calls);
        var elapsed = Duration.ofNanos(System.nanoTime() - start);
        MallExtension.OUT.printf("%5d ms  %s%n", elapsed.toMillis(), path);
        if (elapsed.compareTo(TARGET) > 0) {
            slowPages.add(path);
        }
    }

    @AfterEach
    void checkTarget() {
        assertThat(slowPages).isEmpty();
    }
}
