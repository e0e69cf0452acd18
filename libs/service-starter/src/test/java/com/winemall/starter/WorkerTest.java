package com.winemall.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class WorkerTest {

    private static final String NAME = "at-work";

    private final List<String> recorded = new CopyOnWriteArrayList<>();
    private final CountDownLatch done = new CountDownLatch(1);

    @Test
    void works_between_start_and_stop_and_can_be_restarted() {
        var worker = new Busy();

        for (int i = 1; i <= 2; i++) {
            int begun = i;
            worker.start();
            await().until(() -> recorded.size() == 2 * begun - 1);
            assertThat(worker.isRunning()).isTrue();
            worker.stop();
        }

        assertThat(recorded).containsExactly(NAME, "ended", NAME, "ended");
        assertThat(worker.isRunning()).isFalse();
    }

    @Test
    void work_is_interrupted_after_the_timeout() {
        var worker = new Hanging();
        worker.start();
        await().until(() -> recorded.size() == 1);

        assertThat(worker.stopWithin(Duration.ofMillis(20))).isFalse();

        await().until(() -> recorded.contains("interrupted"));
        assertThat(worker.isRunning()).isFalse();
    }

    @Test
    void work_that_ends_in_time_is_not_interrupted() {
        var worker = new Hanging();
        worker.start();
        await().until(() -> recorded.size() == 1);
        done.countDown();

        assertThat(worker.stopWithin(Duration.ofSeconds(20))).isTrue();

        assertThat(recorded).containsExactly(NAME, "ended");
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void stopping_ends_the_wait_for_an_item_but_interrupts_no_work() {
        var queue = new LinkedBlockingQueue<String>();
        var worker =
                new Worker(NAME) {
                    @Override
                    protected void work() {
                        for (var item = take(queue); item != null; item = take(queue)) {
                            recorded.add(
                                    Thread.currentThread().isInterrupted() ? "interrupted" : item);
                        }
                    }
                };

        for (int i = 0; i < 200; i++) {
            worker.start();
            queue.add("item");
            while (!queue.isEmpty()) {
                Thread.onSpinWait();
            }
            queue.add("item");
            worker.stop();
        }

        assertThat(recorded).hasSize(400).containsOnly("item");
    }

    private final class Busy extends Worker {

        Busy() {
            super(NAME);
        }

        @Override
        protected void work() {
            recorded.add(Thread.currentThread().getName());
            while (isRunning()) {
                Thread.onSpinWait();
            }
            recorded.add("ended");
        }
    }

    private final class Hanging extends Worker {

        Hanging() {
            super(NAME);
        }

        @Override
        protected void work() throws InterruptedException {
            recorded.add(Thread.currentThread().getName());
            try {
                done.await();
                recorded.add("ended");
            } catch (InterruptedException e) {
                recorded.add("interrupted");
                throw e;
            }
        }
    }
}
