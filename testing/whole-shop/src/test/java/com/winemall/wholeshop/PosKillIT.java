package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.demo.PosDemo;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs `./mall demo pos`. `-Dmall.all=true` kills each of three services in turn.
@Tag("nightly")
class PosKillIT {

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    static Stream<String> victims() {
        return Boolean.getBoolean("mall.all")
                ? Stream.of("product-service", "order-service", "order-orchestrator")
                : Stream.of("product-service");
    }

    @ParameterizedTest
    @MethodSource("victims")
    void no_bottle_is_handed_over_twice_while_a_till_sells_the_same_wine(String victim)
            throws InterruptedException {
        var component = MALL.component(victim);
        Runnable crash =
                () -> {
                    component.kill();
                    MALL.starter().start(List.of(component));
                };
        var report = new StringWriter();
        // The till's key needs a recent login.
        MALL.logIn();

        boolean passed =
                new PosDemo(
                                Ports.STANDARD,
                                MALL.client(),
                                MALL.admin(),
                                crash,
                                new PrintWriter(report))
                        .run();

        assertThat(passed).as("%s", report).isTrue();
    }
}
