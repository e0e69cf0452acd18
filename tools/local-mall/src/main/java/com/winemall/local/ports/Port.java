package com.winemall.local.ports;

import java.util.Locale;

/// Something that listens on a port. Its standard number is also the default of the services'
/// settings. [Ports] has the numbers of a mall.
public enum Port {
    GATEWAY(8080, Port.INSTANCES),
    USER_SERVICE(8081, Port.INSTANCES),
    PRODUCT_SERVICE(8082, Port.INSTANCES),
    ORDER_SERVICE(8083, Port.INSTANCES),
    COUPON_SERVICE(8084, Port.INSTANCES),
    ORDER_ORCHESTRATOR(8085, Port.INSTANCES),
    NOTIFICATION_SERVICE(8086, Port.INSTANCES),

    /// The process of all services reports their states here.
    CONTROL(8087, 1),

    /// The other services have their metrics on their usual ports.
    GATEWAY_METRICS(8088, Port.INSTANCES),
    MAILBOX(8025, 1),
    SUPPLIER(8090, 1),
    PAYMENTS(8091, 1),
    FAULTS(8092, 1),
    BEACON(8093, 1),

    /// Linux gives the ports from 32768 on to outgoing connections, so none of them is sure to be
    /// free.
    POSTGRES(15432, 1),
    REDIS(16379, 1),
    KAFKA(19092, 1),
    KAFKA_CONTROLLER(19093, 1);

    /// The number of a service's instances that can run at the same time.
    public static final int INSTANCES = 4;

    /// The difference between the ports of two instances.
    private static final int STEP = 100;

    private final int standard;
    final int instances;

    Port(int standard, int instances) {
        this.standard = standard;
        this.instances = instances;
    }

    int standard(int instance) {
        return standard + (instance - 1) * STEP;
    }

    /// Returns a name such as `mailbox` or `order-service#2`.
    public String label(int instance) {
        var label = name().toLowerCase(Locale.ROOT).replace('_', '-');
        return instance == 1 ? label : label + "#" + instance;
    }
}
