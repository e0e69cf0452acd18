package com.winemall.gateway.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.overload.Admission.Admitted;
import com.winemall.gateway.overload.Admission.Full;
import com.winemall.gateway.overload.Admission.Waiting;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdmissionQueueTest {

    private final AdmissionQueue queue =
            new AdmissionQueue(
                    new QuotaFactory(new QuotaFactory.Settings(true), new SimpleMeterRegistry()));

    @BeforeEach
    void useUpTheBurst() {
        IntStream.range(0, AdmissionQueue.BURST)
                .forEach(_ -> assertThat(queue.tryAdmit()).isTrue());
    }

    @Test
    void visitors_are_admitted_in_the_order_of_their_tickets() {
        var third = refresh(3);
        var first = refresh(1);
        var second = refresh(2);

        queue.advance(Duration.ofSeconds(1), 2);

        assertThat(first).isCompletedWithValue(new Admitted());
        assertThat(second).isCompletedWithValue(new Admitted());
        assertThat(third).isNotDone();
        assertThat(queue.tryAdmit()).isFalse();
    }

    @Test
    void an_abandoned_ticket_blocks_no_other_and_expires() {
        refresh(1).cancel(true);
        var second = refresh(2);

        queue.advance(Duration.ofSeconds(1), 1);
        queue.advance(Duration.ofSeconds(35), 0);

        assertThat(second).isCompletedWithValue(new Admitted());
        assertThat(queue.size()).isZero();
    }

    @Test
    void a_reload_keeps_the_place_and_a_parallel_request_gets_no_second_one() {
        refresh(1).cancel(true);
        var reload = refresh(1);
        var parallel = refresh(1);

        queue.advance(Duration.ofSeconds(1), 10);

        assertThat(reload).isCompletedWithValue(new Admitted());
        assertThat(parallel.getNow(null)).isInstanceOf(Waiting.class);
    }

    @Test
    void a_hold_ends_with_the_progress_so_far() {
        var requests = IntStream.range(0, 100).mapToObj(this::refresh).toList();

        queue.advance(Duration.ofSeconds(25), 2);

        assertThat(requests.getLast()).isCompletedWithValue(new Waiting(49, 50, 1));
    }

    @Test
    void visitors_far_from_the_head_are_not_held_and_refresh_less_often() {
        queue.advance(Duration.ZERO, 100);

        var requests = IntStream.rangeClosed(0, 4_000).mapToObj(this::refresh).toList();

        assertThat(queue.held()).isEqualTo(AdmissionQueue.HEAD);
        assertThat(requests.getLast()).isCompletedWithValue(new Waiting(4_000, 0, 11));
    }

    @Test
    void backpressure_stretches_the_refresh_interval_and_keeps_the_places() {
        queue.advance(Duration.ZERO, 100);
        queue.setBackpressure(true);

        var requests = IntStream.rangeClosed(0, 4_000).mapToObj(this::refresh).toList();
        queue.advance(Duration.ofSeconds(25), 0);

        assertThat(requests.get(1_500)).isCompletedWithValue(new Waiting(1_500, 0, 12));
        assertThat(requests.getLast()).isCompletedWithValue(new Waiting(4_000, 0, 33));
        assertThat(queue.size()).isEqualTo(4_001);
    }

    @Test
    void a_new_visitor_does_not_overtake_a_queue_that_is_between_refreshes() {
        IntStream.range(0, 100).forEach(it -> refresh(it).cancel(true));
        queue.advance(Duration.ofSeconds(1), 20);

        var arrival = queue.join(new Ticket(100, 0, 100), client(100), true);

        assertThat(arrival).isCompletedWithValue(new Waiting(100, 0, 1));
        assertThat(refresh(100)).isCompletedWithValue(new Admitted());
    }

    @Test
    void one_address_cannot_fill_the_room() {
        var requests =
                IntStream.range(0, 1_000)
                        .mapToObj(it -> queue.join(new Ticket(it, 0, it), client(0), true))
                        .toList();

        assertThat(queue.size()).isEqualTo(AdmissionQueue.PLACES_PER_ADDRESS_MAX);
        assertThat(requests.getLast()).isCompletedWithValue(new Full(25));
        assertThat(refresh(1_000)).isNotDone();
    }

    private CompletableFuture<Admission> refresh(int visitor) {
        return queue.join(new Ticket(visitor, 0, visitor), client(visitor), false);
    }

    private static Client client(int number) {
        return new Client(null, InetAddress.ofLiteral("2001:db8:%x::1".formatted(number)));
    }
}
