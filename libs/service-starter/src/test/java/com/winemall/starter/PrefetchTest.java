package com.winemall.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PrefetchTest {

    @Test
    void all_elements_arrive_in_their_order() {
        assertThat(Prefetch.oneAhead(List.of(1, 2, 3))).containsExactly(1, 2, 3);
        assertThat(Prefetch.oneAhead(List.of())).isEmpty();
    }

    @Test
    void the_next_element_is_read_before_the_caller_asks_for_it() {
        var read = new AtomicInteger();
        Iterable<Integer> numbers = () -> Stream.generate(read::incrementAndGet).iterator();

        assertThat(Prefetch.oneAhead(numbers).iterator().next()).isEqualTo(1);

        await().until(() -> read.get() == 2);
    }

    @Test
    void a_failed_read_throws_its_own_exception_and_does_not_look_like_the_end() {
        Iterable<Integer> numbers = () -> Stream.of("1", "x").map(Integer::valueOf).iterator();
        var prefetched = Prefetch.oneAhead(numbers).iterator();

        assertThat(prefetched.next()).isEqualTo(1);

        assertThatThrownBy(prefetched::hasNext).isInstanceOf(NumberFormatException.class);
    }
}
