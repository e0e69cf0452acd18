package com.winemall.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientAddressResolverTest {

    private final ClientAddressResolver clientAddressResolver =
            new ClientAddressResolver(settings("10.0.0.0/8", "fd00::/8"));

    @Test
    void the_header_of_a_direct_client_is_ignored() throws Exception {
        assertThat(client("203.0.113.7", "198.51.100.1")).isEqualTo("203.0.113.7");
    }

    @Test
    void a_trusted_proxy_names_the_client() throws Exception {
        assertThat(client("10.0.0.1", "203.0.113.7")).isEqualTo("203.0.113.7");
        assertThat(client("fd00::1", "2001:db8::7")).isEqualTo("2001:db8:0:0:0:0:0:7");
    }

    @Test
    void of_several_addresses_the_last_untrusted_one_is_the_client() throws Exception {
        assertThat(client("10.0.0.1", "1.1.1.1, 203.0.113.7, 10.0.0.9")).isEqualTo("203.0.113.7");
        assertThat(client("10.0.0.1", "1.1.1.1", "203.0.113.7, 10.0.0.9")).isEqualTo("203.0.113.7");
    }

    @Test
    void a_proxy_on_a_dual_stack_network_is_trusted_at_both_addresses() {
        var resolver = new ClientAddressResolver(settings("172.16.0.0/12", "fd12:3456:789a::/64"));

        assertThat(resolver.isTrusted(InetAddress.ofLiteral("172.18.0.2"))).isTrue();
        assertThat(resolver.isTrusted(InetAddress.ofLiteral("::ffff:172.18.0.2"))).isTrue();
        assertThat(resolver.isTrusted(InetAddress.ofLiteral("fd12:3456:789a::2"))).isTrue();
        assertThat(resolver.isTrusted(InetAddress.ofLiteral("fd12:3456:789a:1::2"))).isFalse();
        assertThat(resolver.isTrusted(InetAddress.ofLiteral("2001:db8::7"))).isFalse();
    }

    @Test
    void malformed_addresses_are_ignored() throws Exception {
        assertThat(client("10.0.0.1", "unknown")).isEqualTo("10.0.0.1");
        assertThat(client("10.0.0.1", "203.0.113.7, <script>")).isEqualTo("10.0.0.1");
        assertThat(client("10.0.0.1")).isEqualTo("10.0.0.1");
    }

    @Test
    void an_ipv6_network_has_one_bucket() throws Exception {
        var one = new Client(null, InetAddress.getByName("2001:db8:1:2::1")).network();
        var other = new Client(null, InetAddress.getByName("2001:db8:1:2:ffff::9")).network();
        var neighbour = new Client(null, InetAddress.getByName("2001:db8:1:3::1")).network();

        assertThat(one).isEqualTo(other).isNotEqualTo(neighbour);
        assertThat(new Client(null, InetAddress.getByName("203.0.113.7")).network())
                .isEqualTo("203.0.113.7");
    }

    private String client(String remote, String... forwardedFor) throws UnknownHostException {
        var headers = new DefaultHttpHeaders().add("X-Forwarded-For", List.of(forwardedFor));
        return clientAddressResolver
                .client(InetAddress.getByName(remote), headers)
                .getHostAddress();
    }

    private static ClientAddressResolver.Settings settings(String... networks) {
        return new ClientAddressResolver.Settings(List.of(networks));
    }
}
