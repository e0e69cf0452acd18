package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.components.Component;
import com.winemall.local.demo.BallotDemo;
import com.winemall.local.demo.VerifyBallotScript;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Runs `./mall demo ballot`.
@Tag("nightly")
class BallotKillIT {

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @Test
    void a_draw_that_is_killed_ends_with_the_orders_that_the_verifier_computes() throws Exception {
        assumeTrue(VerifyBallotScript.canRun(), "Install Node.js to run the verifier");
        var instances = MALL.components().instances("order-service");
        var report = new StringWriter();

        boolean passed =
                new BallotDemo(
                                Ports.STANDARD,
                                MALL.client(),
                                MALL.admin(),
                                new VerifyBallotScript(MALL.home().project()),
                                () -> instances.forEach(Component::kill),
                                () -> MALL.starter().start(instances),
                                new PrintWriter(report))
                        .run();

        assertThat(passed).as("%s", report).isTrue();
    }
}
