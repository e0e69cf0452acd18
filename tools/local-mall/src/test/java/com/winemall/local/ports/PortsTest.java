package com.winemall.local.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class PortsTest {

    @Test
    void free_ports_stay() {
        assertThat(Ports.STANDARD.replacingTaken(_ -> true)).isEqualTo(Ports.STANDARD);
    }

    @Test
    void only_a_taken_port_is_replaced_and_never_that_of_the_shop() {
        var ports = Ports.movedBy(1000).replacingTaken(it -> it != 9025 && it != 9080);

        assertThat(ports.replaced()).containsOnlyKeys("mailbox");
        assertThat(ports.of(Port.MAILBOX)).isNotEqualTo(9025);
        assertThat(ports.of(Port.GATEWAY)).isEqualTo(9080);
        assertThat(ports.requested()).isEqualTo(Ports.movedBy(1000));
    }

    @Test
    void a_port_that_browsers_refuse_is_replaced() {
        var requested = Ports.movedBy(10_080 - Ports.STANDARD.of(Port.MAILBOX));

        assertThat(requested.replacingTaken(_ -> true).replaced()).containsOnlyKeys("mailbox");
    }

    @Test
    void further_instances_move_with_the_first_one_but_not_the_other_way_round() {
        var ports = Ports.STANDARD.replacingTaken(it -> it != 8083 && it != 8181);

        assertThat(ports.replaced())
                .containsOnlyKeys(
                        "order-service",
                        "order-service#2",
                        "order-service#3",
                        "order-service#4",
                        "user-service#2");
    }

    @Test
    void the_shop_can_have_the_port_of_another_component() {
        var ports = new Ports(8090, 0, Map.of()).replacingTaken(_ -> true);

        assertThat(ports.replaced()).containsOnlyKeys("supplier");
    }
}
