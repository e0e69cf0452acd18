package com.winemall.coupon;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.coupon.redemption.CouponCommandHandler;
import com.winemall.test.AddedColumns;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Claims and redemptions while a newer version's migration adds columns.
@CouponServiceTest
@Tag("nightly")
class AddedColumnsIT {

    private final DataSource database;
    private final Mall mall;
    private final CouponCommandHandler handler;

    AddedColumnsIT(DataSource database, Mall mall, CouponCommandHandler handler) {
        this.database = database;
        this.mall = mall;
        this.handler = handler;
    }

    @Test
    void no_claim_or_redemption_fails_while_columns_are_added() {
        var campaign = mall.campaignOf(100_000);

        AddedColumns.assertHarmless(
                database,
                () -> {
                    var customer = mall.aCustomer();
                    var order = mall.anOrder();
                    var code = mall.couponOf(campaign, customer);
                    var redeem = Commands.redeem(order, customer, code, 5_000);
                    assertThat(handler.handle(List.of(redeem)))
                            .containsExactly(
                                    new CouponRedeemed(
                                            redeem.commandId(),
                                            order,
                                            1_000,
                                            null,
                                            null,
                                            new PromoCodeTerms(
                                                    100, 1_000L, WineSelection.ALL, false)));
                    handler.handle(
                            List.of(
                                    new ReturnCoupon(
                                            new CommandId(order + "/return"), order, code)));
                    assertThat(mall.api().as(customer).get("/api/coupons").status()).isEqualTo(200);
                    assertThat(mall.returnCoupon(code, customer).status()).isEqualTo(204);
                });
    }
}
