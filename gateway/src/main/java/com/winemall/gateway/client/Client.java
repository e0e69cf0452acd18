package com.winemall.gateway.client;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequest;

/// The identity that a request's rate limits and quotas are keyed by.
///
/// @param customer the customer ID; null for an anonymous visitor
public record Client(@Nullable String customer, InetAddress address) {

    /// The exchange attribute that holds a proxied request's client.
    public static final String ATTRIBUTE = Client.class.getName();

    private static final int IPV6_NETWORK_BYTES = 8;

    public static Client of(ServerHttpRequest request, @Nullable String customer) {
        return new Client(customer, addressOf(request));
    }

    /// What all limits count as one address: an IPv4 address, or the /64 of an IPv6 address,
    /// because a household has 2⁶⁴ IPv6 addresses where it has one IPv4 address.
    public String network() {
        return address instanceof Inet6Address
                ? HexFormat.of().formatHex(address.getAddress(), 0, IPV6_NETWORK_BYTES)
                : address.getHostAddress();
    }

    /// The users at an address are one group, and its other visitors are another. A script without
    /// a login then takes nothing from the users behind the same address.
    public String group() {
        return (customer == null ? "v:" : "m:") + network();
    }

    public static InetAddress addressOf(ServerHttpRequest request) {
        var address = request.getRemoteAddress();
        return address == null ? InetAddress.getLoopbackAddress() : address.getAddress();
    }
}
