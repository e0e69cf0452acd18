package com.winemall.order.providers.stripe;

import static com.winemall.order.Concurrently.inBackground;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.providers.stripe.StripePacer.Lane;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StripePacerTest {

    @Test
    void a_buyer_overtakes_waiting_background_work() {
        var pacer = new StripePacer(10);
        var background =
                Stream.generate(() -> inBackground(() -> pacer.awaitTurn(Lane.BACKGROUND)))
                        .limit(20)
                        .toList();
        CompletableFuture.anyOf(background.toArray(CompletableFuture[]::new)).join();

        assertThat(pacer.awaitTurn(Lane.OTHER)).isTrue();

        assertThat(background).filteredOn(CompletableFuture::isDone).hasSizeLessThan(15);
        assertThat(background).allMatch(CompletableFuture::join);
    }
}
