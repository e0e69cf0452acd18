package com.winemall.coupon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.test.TestTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@CouponServiceTest
class DataLossIT {

    private final Mall mall;
    private final JdbcClient jdbc;
    private final DataLossService dataLosses;

    DataLossIT(Mall mall, JdbcClient jdbc, DataLossService dataLosses) {
        this.mall = mall;
        this.jdbc = jdbc;
        this.dataLosses = dataLosses;
    }

    @AfterEach
    void resolve() {
        dataLosses.open().ifPresent(loss -> dataLosses.resolve(loss.id(), "a test", "it is over"));
    }

    @Test
    void after_a_data_loss_coupons_are_returned_but_neither_claimed_nor_redeemed() {
        var campaign = mall.campaignOf(2);
        var anna = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);
        var order = mall.anOrder();

        jdbc.sql("delete from database_heartbeat").update();
        await().until(() -> dataLosses.open().isPresent());

        assertThat(mall.claim(campaign, mall.aCustomer()).problem())
                .isEqualTo("503 SELLING_STOPPED");
        try (var commands = TestTopic.open(Topics.COUPON_COMMANDS);
                var replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES)) {
            commands.send(Commands.redeem(order, anna, code, 10_000));
            commands.send(new ReturnCoupon(new CommandId(order + "/return"), order, code));
            replies.await(
                    reply -> reply instanceof CouponReturned && reply.orderId().equals(order));
            assertThat(replies.messages())
                    .filteredOn(reply -> reply.orderId().equals(order))
                    .hasSize(1);
        }
    }
}
