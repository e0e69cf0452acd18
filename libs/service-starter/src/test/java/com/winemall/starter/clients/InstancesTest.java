package com.winemall.starter.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClientException;

class InstancesTest {

    private static final Instances THREE = Instances.valueOf("http://one, http://two,http://three");

    private final List<URI> requested = new ArrayList<>();

    @Test
    void a_setting_has_one_or_several_addresses() {
        assertThat(Instances.valueOf("http://one:80"))
                .isEqualTo(new Instances(List.of(URI.create("http://one:80"))));
        assertThat(THREE.addresses()).hasSize(3);
    }

    @Test
    void the_first_reachable_instance_is_used() {
        assertThat(THREE.send(this::respond)).isEqualTo("http://one");

        assertThat(requested).hasSize(1);
    }

    @Test
    void unreachable_instances_and_503_are_skipped() {
        var response =
                THREE.send(address ->
                        switch (address.getHost()) {
                            case "one" -> fail(address, () -> unreachable(new ConnectException()));
                            case "two" -> fail(address, InstancesTest::unavailable);
                            default -> respond(address);
                        });

        assertThat(response).isEqualTo("http://three");
        assertThat(requested).hasSize(3);
    }

    @Test
    void other_errors_are_not_retried() {
        assertThatThrownBy(() -> THREE.send(address -> fail(address, InstancesTest::forbidden)))
                .isInstanceOf(HttpClientErrorException.class);
        assertThatThrownBy(() ->
                        THREE.send(address ->
                                fail(address, () -> unreachable(new HttpTimeoutException("slow")))))
                .isInstanceOf(ResourceAccessException.class);

        assertThat(requested).hasSize(2);
    }

    @Test
    void fails_if_no_instance_is_reachable() {
        assertThatThrownBy(() ->
                        THREE.send(address ->
                                fail(address, () -> unreachable(new ConnectException()))))
                .isInstanceOf(ResourceAccessException.class);

        assertThat(requested).hasSize(3);
    }

    private String respond(URI address) {
        requested.add(address);
        return address.toString();
    }

    private String fail(URI address, Supplier<RestClientException> failure) {
        requested.add(address);
        throw failure.get();
    }

    private static RestClientException unreachable(IOException cause) {
        return new ResourceAccessException("not reached", cause);
    }

    private static RestClientException unavailable() {
        return HttpServerErrorException.create(
                HttpStatus.SERVICE_UNAVAILABLE, "", HttpHeaders.EMPTY, new byte[0], null);
    }

    private static RestClientException forbidden() {
        return HttpClientErrorException.create(
                HttpStatus.FORBIDDEN, "", HttpHeaders.EMPTY, new byte[0], null);
    }
}
