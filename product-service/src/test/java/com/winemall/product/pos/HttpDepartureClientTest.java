package com.winemall.product.pos;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.starter.clients.Instances;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;

class HttpDepartureClientTest {

    @Test
    void a_count_is_rejected_while_order_service_does_not_respond() {
        var clients =
                new ServiceClientFactory(
                        _ -> Instances.valueOf("http://127.0.0.1:1"), "key", RestClient.builder());
        var departures = new HttpDepartureClient(clients);

        assertThatThrownBy(() -> departures.until(Instant.EPOCH, Set.of(UUID.randomUUID())))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("retry the count");
    }
}
