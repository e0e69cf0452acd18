package com.winemall.starter.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.ScriptedServer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

class ServiceClientFactoryTest {

    @AutoClose private final ScriptedServer first = new ScriptedServer();
    @AutoClose private final ScriptedServer second = new ScriptedServer();
    private final ServiceClientFactory clients =
            new ServiceClientFactory(
                    _ -> Instances.valueOf(first.url() + "," + second.url()),
                    "the-key",
                    RestClient.builder());
    private final CellarApi cellar = clients.withServiceKey(CellarApi.class, ShopService.PRODUCTS);

    @Test
    void a_call_carries_only_the_credential_of_its_client() {
        first.respond("GET /racks", 200, "[]");

        clients.withToken(CellarApi.class, ShopService.PRODUCTS, "Bearer x").find(new Rack("a", 1));
        cellar.find(new Rack("a", 1));

        assertThat(first.requests())
                .extracting(it -> it.header("Authorization"))
                .containsExactly("Bearer x", null);
        assertThat(first.requests())
                .extracting(it -> it.header(ServiceKeys.HEADER))
                .containsExactly(null, "the-key");
    }

    @Test
    void a_record_that_is_not_the_body_is_the_query() {
        first.respond("GET /racks", 200, "[]");

        cellar.find(new Rack("Côte d'Or", 2));
        cellar.find(new Rack("a", null));

        assertThat(first.requests())
                .extracting(ScriptedServer.Request::query)
                .containsExactly("name=Côte d'Or&floor=2", "name=a");
    }

    @Test
    void the_next_instance_gets_the_same_request_if_one_is_stopping() {
        first.respond("POST /racks", 503, "{}");
        second.respond("POST /racks", 200, "");

        cellar.add(new Rack("a", 1));

        var request = second.requests().getFirst();
        assertThat(request.body()).isEqualTo("{\"name\":\"a\",\"floor\":1}");
        assertThat(request.header("Content-Type")).isEqualTo("application/json");
        assertThat(request.header(ServiceKeys.HEADER)).isEqualTo("the-key");
    }

    @Test
    void a_response_without_its_body_is_a_failure() {
        first.respond("GET /racks", 200, "");

        assertThatThrownBy(() -> cellar.find(new Rack("a", 1)))
                .isInstanceOf(RestClientException.class)
                .hasMessageContaining("is empty");
    }

    @Test
    @Tag("slow")
    @Timeout(ReadTimeout.DEFAULT_SECONDS)
    void a_call_ends_at_the_timeout_of_its_interface_and_is_not_retried() {
        first.neverRespond("GET /racks");
        var shortTimeout = clients.withServiceKey(ShortTimeoutApi.class, ShopService.PRODUCTS);

        assertThatThrownBy(() -> shortTimeout.find(new Rack("a", 1)))
                .isInstanceOf(ResourceAccessException.class);

        assertThat(second.requests()).isEmpty();
    }

    /// In the all-in-one process, each service has a context class loader that defines no classes.
    @Test
    void a_client_is_defined_by_the_class_loader_of_its_interface() {
        var thread = Thread.currentThread();
        var shared = thread.getContextClassLoader();
        thread.setContextClassLoader(new ClassLoader(shared) {});
        try {
            var client = clients.withServiceKey(CellarApi.class, ShopService.PRODUCTS);

            assertThat(client.getClass().getClassLoader())
                    .isSameAs(CellarApi.class.getClassLoader());
        } finally {
            thread.setContextClassLoader(shared);
        }
    }

    interface CellarApi {

        @GetExchange("/racks")
        List<Rack> find(Rack like);

        @PostExchange("/racks")
        void add(@RequestBody Rack rack);
    }

    @ReadTimeout(seconds = 1)
    interface ShortTimeoutApi extends CellarApi {}

    record Rack(String name, @Nullable Integer floor) {}
}
