package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MallClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// A demo that also calls what is behind the gateway, and so needs a local mall.
abstract class LocalDemo extends Demo {

    final Ports ports;

    LocalDemo(Ports ports, MallClient mall, String adminToken, PrintWriter out) {
        super(mall, adminToken, out);
        this.ports = ports;
    }

    List<Customer> newCustomers(int count) {
        return new CustomerFactory(ports, admin).create(count);
    }

    /// Deletes all keys.
    ///
    /// @return whether Redis has confirmed it
    boolean flushRedis() throws IOException {
        try (var redis = new Socket(InetAddress.getLoopbackAddress(), ports.of(Port.REDIS))) {
            redis.getOutputStream().write("FLUSHALL\r\n".getBytes(StandardCharsets.US_ASCII));
            return redis.getInputStream().read() == '+';
        }
    }
}
