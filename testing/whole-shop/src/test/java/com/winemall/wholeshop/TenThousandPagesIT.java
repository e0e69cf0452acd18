package com.winemall.wholeshop;

import static com.winemall.wholeshop.OpenMall.OUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.bench.CrowdBench;
import com.winemall.local.bench.Sale;
import com.winemall.local.bench.Visitors;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// `./mall bench release` as a test.
@Tag("nightly")
@Tag("crowd")
@Tag(OpenMall.ONE_PROCESS)
class TenThousandPagesIT {

    @RegisterExtension private static final OpenMall MALL = new OpenMall();

    @Test
    void all_pages_get_their_answer_and_all_winners_pay() throws Exception {
        var gateway = URI.create("http://127.0.0.1:8080");
        var bench =
                new CrowdBench(MALL.parts(), List.of(gateway), MALL.client(), MALL.admin(), OUT);
        var visitors = Visitors.returning(10_000);

        assertThat(bench.run(bench.plan(Sale.Kind.RELEASE, 1, false, visitors), false)).isTrue();
        MALL.auditHolds();
    }
}
