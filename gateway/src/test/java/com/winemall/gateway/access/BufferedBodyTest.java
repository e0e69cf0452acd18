package com.winemall.gateway.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaExceededException;
import com.winemall.gateway.client.QuotaFactory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import reactor.core.publisher.Flux;

class BufferedBodyTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Quota quota =
            new QuotaFactory(new QuotaFactory.Settings(true), new SimpleMeterRegistry())
                    .create("tiny", 12, 8);

    @Test
    void a_body_holds_its_bytes_until_it_is_closed() {
        var body = from("203.0.113.1");

        body.read(pieces("wi", "n"), 0, TIMEOUT).block();

        assertThat(body.bytes()).asString().isEqualTo("win");
        assertThat(quota.used()).isEqualTo(4);
        body.close();
        assertThat(quota.used()).isZero();
    }

    @Test
    void a_chunked_body_is_rejected_when_it_outgrows_its_share() {
        var reading = from("203.0.113.1").read(pieces("red ", "wine", "s"), 0, TIMEOUT);

        assertThatThrownBy(reading::block).isInstanceOf(QuotaExceededException.class);
    }

    @Test
    void an_announced_body_beyond_the_total_is_rejected_before_it_arrives() {
        from("203.0.113.1").read(pieces("red wine"), 8, TIMEOUT).block();

        var reading = from("203.0.113.2").read(Flux.never(), 5, TIMEOUT);

        assertThatThrownBy(reading::block).isInstanceOf(QuotaExceededException.class);
    }

    @Test
    void the_time_limit_applies_to_the_whole_body() {
        var endless = Flux.interval(Duration.ofMillis(5)).flatMap(_ -> pieces(""));

        var reading = from("203.0.113.1").read(endless, 8, Duration.ofMillis(50));

        assertThatThrownBy(() -> reading.block(TIMEOUT))
                .hasCauseInstanceOf(TimeoutException.class)
                .hasMessageContaining("50ms");
    }

    private BufferedBody from(String address) {
        var client = new Client(null, InetAddress.ofLiteral(address));
        return new BufferedBody(100, bytes -> quota.take(client, bytes));
    }

    private static Flux<DataBuffer> pieces(String... texts) {
        return Flux.just(texts)
                .map(it -> it.getBytes(StandardCharsets.UTF_8))
                .map(DefaultDataBufferFactory.sharedInstance::wrap);
    }
}
