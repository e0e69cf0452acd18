package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.bench.Sale;
import com.winemall.local.bench.SaleBench;
import com.winemall.local.bench.Visitors;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// `./mall bench release` as a test.
@Tag("nightly")
@Tag("load")
@Tag(MallExtension.ONE_PROCESS)
class TenThousandBuyersIT {

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @Test
    void all_buyers_get_a_response_and_all_winners_pay() throws Exception {
        var gateway = URI.create("http://127.0.0.1:8080");
        var bench =
                new SaleBench(
                        MALL.components(), List.of(gateway), MALL.client(), MALL.admin(), OUT);
        var visitors = Visitors.returning(10_000);

        assertThat(bench.run(bench.plan(Sale.Kind.RELEASE, 1, false, visitors), false)).isTrue();
        MALL.assertAuditHolds();
    }
}
