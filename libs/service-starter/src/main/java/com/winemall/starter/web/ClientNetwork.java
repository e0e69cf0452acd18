package com.winemall.starter.web;

import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.util.HexFormat;

/// The client's network, used to rate-limit failed attempts: an IPv4 address or an IPv6 /64 prefix,
/// because one subscriber usually controls a whole /64.
public final class ClientNetwork {

    private static final int IPV6_NETWORK_BYTES = 8;

    private ClientNetwork() {}

    public static String of(HttpServletRequest request) {
        var address = request.getRemoteAddr();
        var bytes = InetAddress.ofLiteral(address).getAddress();
        return bytes.length > IPV6_NETWORK_BYTES
                ? HexFormat.of().formatHex(bytes, 0, IPV6_NETWORK_BYTES)
                : address;
    }
}
