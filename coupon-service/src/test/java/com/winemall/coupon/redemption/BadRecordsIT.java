package com.winemall.coupon.redemption;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.kafka.BadRecords;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;

@CouponServiceTest
class BadRecordsIT {

    private final Mall mall;
    private final JdbcClient jdbc;
    private final BadRecords records;

    BadRecordsIT(Mall mall, JdbcClient jdbc, Environment service) {
        this.mall = mall;
        this.jdbc = jdbc;
        this.records = new BadRecords(service, TestTokens.admin(mall.aCustomer()));
    }

    @AfterEach
    void close() {
        records.close();
    }

    @Test
    void an_invalid_record_becomes_a_dead_letter_and_the_next_one_is_handled() {
        records.assertDeadLettersOnEveryTopic(
                Map.of(
                        Topics.COUPON_COMMANDS.name(),
                        returning(mall.anOrder()),
                        Topics.USER_EVENTS.name(),
                        new CustomerDeleted(mall.aCustomer(), 2, TestClock.now())));
    }

    @Test
    void a_dead_letter_can_be_redriven_when_its_cause_is_gone() {
        var order = mall.anOrder();

        records.assertRedrivenAfterRepair(
                Topics.COUPON_COMMANDS.name(),
                returning(order),
                () ->
                        jdbc.sql(
                                        """
                                        alter table redemption add constraint a_fault
                                        check (order_id <> '%s') not valid
                                        """
                                                .formatted(order))
                                .update(),
                () -> jdbc.sql("alter table redemption drop constraint a_fault").update());

        assertThat(
                        jdbc.sql("select count(*) from redemption where order_id = :order")
                                .param("order", order.value())
                                .query(Long.class)
                                .single())
                .isEqualTo(1);
    }

    private static ReturnCoupon returning(OrderId order) {
        return new ReturnCoupon(
                new CommandId(order + "/return"), order, new PromoCode("K7QW-3MXP-9TRE"));
    }
}
