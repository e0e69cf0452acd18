package com.winemall.local.bench;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/// What the simulated buyers have observed.
final class Results {

    final Latencies logins = new Latencies();
    final Latencies loads = new Latencies();
    final Latencies responses = new Latencies();
    final Latencies wins = new Latencies();
    final Latencies checkouts = new Latencies();
    final Latencies payments = new Latencies();

    /// The customers who came in time, and whose page was not ready when the sale started.
    final AtomicInteger withoutPage = new AtomicInteger();

    /// The customers who joined the waitlist on the waiting room's small page.
    final AtomicInteger withWaitlistPage = new AtomicInteger();

    /// The winners who saw an error after their order had become payable.
    final AtomicInteger unableToPay = new AtomicInteger();

    /// What went wrong for a customer, and how often.
    final Map<String, Integer> errors = new ConcurrentSkipListMap<>();

    /// What a page recovered from by itself, and how often.
    final Map<String, Integer> retries = new ConcurrentSkipListMap<>();

    void error(String description) {
        errors.merge(description, 1, Integer::sum);
    }

    void recordRetry(String description) {
        retries.merge(description, 1, Integer::sum);
    }

    void printProblems(PrintWriter out) {
        retries.forEach((description, times) ->
                out.printf("  client retries           %5d times: %s%n", times, description));
        errors.forEach((description, times) ->
                out.printf("  ERROR                    %5d times: %s%n", times, description));
        out.flush();
    }

    /// Durations of one kind.
    static final class Latencies {

        private final Queue<Long> millis = new ConcurrentLinkedQueue<>();

        void add(long duration) {
            millis.add(duration);
        }

        /// @param startedAt the start time, in epoch milliseconds
        void addSince(long startedAt) {
            add(System.currentTimeMillis() - startedAt);
        }

        int count() {
            return millis.size();
        }

        /// @param share the quantile, from 0 to 1
        double secondsAt(double share) {
            var sorted = millis.stream().sorted().toList();
            int index = Math.min(sorted.size() - 1, (int) (sorted.size() * share));
            return index < 0 ? Double.NaN : sorted.get(index) / 1000.0;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%5d samples; p50 %.2f s, p99 %.2f s, max %.2f s",
                    count(),
                    secondsAt(0.5),
                    secondsAt(0.99),
                    secondsAt(1));
        }
    }
}
