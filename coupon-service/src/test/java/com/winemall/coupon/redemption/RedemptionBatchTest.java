package com.winemall.coupon.redemption;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand.CheckCoupon;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.contracts.reply.CouponReply;
import com.winemall.contracts.reply.CouponReply.CouponChecked;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.coupon.Lines;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.CouponTerms.Validity;
import com.winemall.coupon.campaign.Discount;
import com.winemall.coupon.campaign.DiscountCode;
import com.winemall.coupon.campaign.DiscountCodeUsage;
import com.winemall.coupon.campaign.EligibleLines;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.coupon.redemption.Redemption.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedemptionBatchTest {

    private static final Instant NOW = Instant.parse("2026-05-17T00:00:00Z");
    private static final Validity OPEN = new Validity(null, NOW.plusSeconds(60));
    private static final NormalizedCode CODE = new NormalizedCode("01AB34CD56EF78GH");
    private static final PromoCodeTerms TERMS =
            new PromoCodeTerms(100, 1_000L, WineSelection.ALL, false);
    private static final CustomerId ANNA = new CustomerId(new UUID(1, 1));
    private static final CustomerId BEN = new CustomerId(new UUID(1, 2));
    private static final OrderId ORDER = new OrderId(new UUID(2, 1));
    private static final OrderId OTHER_ORDER = new OrderId(new UUID(2, 2));

    @Test
    void a_coupon_is_redeemed_for_its_discount() {
        var batch = batchOf(annasCoupon(OPEN));

        var reply = batch.handle(redeem(ORDER, "c1", ANNA, 5_000));

        assertThat(reply).isEqualTo(redeemed(ORDER, "c1", 1_000));
        assertThat(batch.changed())
                .containsExactly(
                        new Redemption(ORDER, CODE, new State.Redeemed(1_000, NOW, null, TERMS)));
    }

    @Test
    void a_command_delivered_twice_gets_the_reply_it_got_before() {
        var batch = batchOf(annasCoupon(OPEN));

        var first = batch.handle(redeem(ORDER, "c1", ANNA, 5_000));
        var again = batch.handle(redeem(ORDER, "c1", ANNA, 5_000));
        var resent = batch.handle(redeem(ORDER, "c2", ANNA, 5_000));

        assertThat(again).isEqualTo(first);
        assertThat(resent).isEqualTo(redeemed(ORDER, "c2", 1_000));
        assertThat(batch.changed()).hasSize(1);
    }

    @Test
    void a_duplicate_command_gets_the_stored_reply() {
        var redemption = new Redemption(ORDER, CODE, new State.Redeemed(777, NOW, null, TERMS));
        var rejection =
                new Redemption(
                        OTHER_ORDER, CODE, new State.Rejected(PromoCodeProblem.BELOW_MINIMUM));
        var batch =
                new RedemptionBatch(
                        NOW.plusSeconds(3_600),
                        List.of(),
                        List.of(),
                        List.of(redemption, rejection));

        assertThat(batch.handle(redeem(ORDER, "c1", ANNA, 5_000)))
                .isEqualTo(redeemed(ORDER, "c1", 777));
        assertThat(batch.handle(redeem(OTHER_ORDER, "c1", ANNA, 5_000)))
                .isEqualTo(rejected(OTHER_ORDER, "c1", PromoCodeProblem.BELOW_MINIMUM));
        assertThat(batch.changed()).isEmpty();
    }

    @Test
    void the_first_of_two_orders_gets_the_coupon() {
        var batch = batchOf(annasCoupon(OPEN));

        var first = batch.handle(redeem(ORDER, "c1", ANNA, 5_000));
        var second = batch.handle(redeem(OTHER_ORDER, "c2", ANNA, 5_000));

        assertThat(first).isEqualTo(redeemed(ORDER, "c1", 1_000));
        assertThat(second).isEqualTo(rejected(OTHER_ORDER, "c2", PromoCodeProblem.USED));
    }

    @Test
    void a_returned_coupon_can_be_used_by_another_order() {
        var batch = batchOf(annasCoupon(OPEN));
        batch.handle(redeem(ORDER, "c1", ANNA, 5_000));

        var returned = batch.handle(returnCoupon(ORDER, "c2"));
        var other = batch.handle(redeem(OTHER_ORDER, "c3", ANNA, 5_000));

        assertThat(returned).isEqualTo(new CouponReturned(new CommandId("c2"), ORDER));
        assertThat(other).isEqualTo(redeemed(OTHER_ORDER, "c3", 1_000));
        assertThat(batch.changed())
                .containsExactly(
                        new Redemption(
                                ORDER,
                                CODE,
                                new State.Returned(new State.Redeemed(1_000, NOW, null, TERMS))),
                        new Redemption(
                                OTHER_ORDER, CODE, new State.Redeemed(1_000, NOW, null, TERMS)));
    }

    @Test
    void returning_a_coupon_twice_has_one_effect() {
        var batch = batchOf(annasCoupon(OPEN));
        batch.handle(redeem(ORDER, "c1", ANNA, 5_000));
        batch.handle(returnCoupon(ORDER, "c2"));
        batch.handle(redeem(OTHER_ORDER, "c3", ANNA, 5_000));

        var again = batch.handle(returnCoupon(ORDER, "c2"));
        var third = batch.handle(redeem(new OrderId(new UUID(2, 3)), "c4", ANNA, 5_000));

        assertThat(again).isEqualTo(new CouponReturned(new CommandId("c2"), ORDER));
        assertThat(third)
                .isEqualTo(rejected(new OrderId(new UUID(2, 3)), "c4", PromoCodeProblem.USED));
    }

    @Test
    void a_return_before_its_redemption_gets_a_reply_and_the_late_redemption_rejected() {
        var batch = batchOf(annasCoupon(OPEN));

        var returned = batch.handle(returnCoupon(ORDER, "c2"));
        var late = batch.handle(redeem(ORDER, "c1", ANNA, 5_000));
        var other = batch.handle(redeem(OTHER_ORDER, "c3", ANNA, 5_000));

        assertThat(returned).isEqualTo(new CouponReturned(new CommandId("c2"), ORDER));
        assertThat(late).isEqualTo(rejected(ORDER, "c1", PromoCodeProblem.EXPIRED));
        assertThat(other).isEqualTo(redeemed(OTHER_ORDER, "c3", 1_000));
    }

    @Test
    void a_redemption_delivered_again_after_its_return_is_rejected() {
        var batch = batchOf(annasCoupon(OPEN));
        batch.handle(redeem(ORDER, "c1", ANNA, 5_000));
        batch.handle(returnCoupon(ORDER, "c2"));

        var late = batch.handle(redeem(ORDER, "c1", ANNA, 5_000));

        assertThat(late).isEqualTo(rejected(ORDER, "c1", PromoCodeProblem.EXPIRED));
    }

    @Test
    void returning_a_rejected_coupon_changes_nothing() {
        var batch = batchOf(annasCoupon(OPEN));
        batch.handle(redeem(ORDER, "c1", BEN, 5_000));

        var returned = batch.handle(returnCoupon(ORDER, "c2"));
        var again = batch.handle(redeem(ORDER, "c1", BEN, 5_000));

        assertThat(returned).isEqualTo(new CouponReturned(new CommandId("c2"), ORDER));
        assertThat(again).isEqualTo(rejected(ORDER, "c1", PromoCodeProblem.NOT_OWNER));
    }

    @ParameterizedTest
    @CsvSource({"NOT-A-CODE, UNKNOWN", "0000-0000-0000-0000, UNKNOWN", "'', UNKNOWN"})
    void a_code_that_does_not_exist_is_unknown(String code, PromoCodeProblem problem) {
        var batch = batchOf(annasCoupon(OPEN));

        var reply =
                batch.handle(
                        new RedeemCoupon(
                                new CommandId("c1"),
                                ORDER,
                                ANNA,
                                "mailbox hash of " + ANNA,
                                new PromoCode(code),
                                5_000,
                                Lines.costing(5_000)));

        assertThat(reply).isEqualTo(rejected(ORDER, "c1", problem));
    }

    @Test
    void another_customers_coupon_is_rejected_as_not_owner_even_if_used_or_expired() {
        var batch =
                new RedemptionBatch(
                        NOW,
                        List.of(annasCoupon(new Validity(null, NOW))),
                        List.of(),
                        List.of(
                                new Redemption(
                                        OTHER_ORDER,
                                        CODE,
                                        new State.Redeemed(1, NOW, null, TERMS))));
        batch.limitAttempts(Map.of(BEN, 1));

        var reply = batch.handle(redeem(ORDER, "c1", BEN, 5_000));

        assertThat(reply).isEqualTo(rejected(ORDER, "c1", PromoCodeProblem.NOT_OWNER));
    }

    @Test
    void a_coupon_that_is_checked_can_be_used_by_another_order() {
        var batch = batchOf(annasCoupon(OPEN));

        var checked = batch.handle(check(ORDER, ANNA));

        assertThat(checked).isEqualTo(new CouponChecked(new CommandId("check"), ORDER));
        assertThat(batch.changed()).isEmpty();
        assertThat(batch.handle(redeem(OTHER_ORDER, "c1", ANNA, 5_000)))
                .isEqualTo(redeemed(OTHER_ORDER, "c1", 1_000));
        assertThat(batch.handle(check(ORDER, ANNA)))
                .isEqualTo(rejected(ORDER, "check", PromoCodeProblem.USED));
    }

    @Test
    void a_check_rejects_coupons_that_are_invalid_when_the_order_is_served() {
        var over = batchOf(annasCoupon(new Validity(null, NOW)));
        var later = batchOf(annasCoupon(new Validity(NOW.plusSeconds(60), NOW.plusSeconds(120))));

        assertThat(over.handle(check(ORDER, ANNA)))
                .isEqualTo(rejected(ORDER, "check", PromoCodeProblem.EXPIRED));
        assertThat(over.handle(check(ORDER, BEN)))
                .isEqualTo(rejected(ORDER, "check", PromoCodeProblem.NOT_OWNER));
        assertThat(over.customersWithUnownedCodes(List.of(check(ORDER, BEN)))).containsExactly(BEN);
        assertThat(later.handle(check(ORDER, ANNA))).isInstanceOf(CouponChecked.class);
    }

    @Test
    void beyond_the_limit_all_invalid_codes_are_unknown() {
        var batch = batchOf(annasCoupon(OPEN));
        var third = new OrderId(new UUID(2, 3));

        batch.handle(redeem(ORDER, "c1", BEN, 5_000));
        batch.handle(redeem(ORDER, "c1", BEN, 5_000));
        var second = batch.handle(redeem(OTHER_ORDER, "c1", BEN, 5_000));
        var tooMany = batch.handle(redeem(third, "c1", BEN, 5_000));

        assertThat(second).isEqualTo(rejected(OTHER_ORDER, "c1", PromoCodeProblem.NOT_OWNER));
        assertThat(tooMany).isEqualTo(rejected(third, "c1", PromoCodeProblem.UNKNOWN));
        assertThat(batch.failedAttempts()).containsExactly(Map.entry(BEN, 3));
    }

    @Test
    void only_new_orders_with_invalid_codes_count_as_attempts() {
        var replied = new Redemption(ORDER, CODE, new State.Rejected(PromoCodeProblem.NOT_OWNER));
        var batch =
                new RedemptionBatch(NOW, List.of(annasCoupon(OPEN)), List.of(), List.of(replied));

        assertThat(
                        batch.customersWithUnownedCodes(
                                List.of(
                                        redeem(ORDER, "c1", BEN, 5_000),
                                        redeem(OTHER_ORDER, "c1", ANNA, 5_000))))
                .isEmpty();
        assertThat(batch.customersWithUnownedCodes(List.of(redeem(OTHER_ORDER, "c1", BEN, 5_000))))
                .containsExactly(BEN);
    }

    @Test
    void a_coupon_is_valid_from_its_start_until_just_before_its_end() {
        var expired = batchOf(annasCoupon(new Validity(null, NOW)));
        var early = batchOf(annasCoupon(new Validity(NOW.plusMillis(1), NOW.plusSeconds(1))));
        var good = batchOf(annasCoupon(new Validity(NOW, NOW.plusMillis(1))));

        assertThat(expired.handle(redeem(ORDER, "c1", ANNA, 5_000)))
                .isEqualTo(rejected(ORDER, "c1", PromoCodeProblem.EXPIRED));
        assertThat(early.handle(redeem(ORDER, "c1", ANNA, 5_000)))
                .isEqualTo(rejected(ORDER, "c1", PromoCodeProblem.NOT_YET_VALID));
        assertThat(good.handle(redeem(ORDER, "c1", ANNA, 5_000)))
                .isEqualTo(redeemed(ORDER, "c1", 1_000));
    }

    @Test
    void an_order_under_the_minimum_cannot_use_it() {
        var coupon =
                new AssignedCoupon(
                        CODE,
                        ANNA,
                        new CouponTerms(
                                new Discount(Discount.Kind.AMOUNT, 1_000L, null), 3_000, OPEN));

        assertThat(batchOf(coupon).handle(redeem(ORDER, "c1", ANNA, 2_999)))
                .isEqualTo(rejected(ORDER, "c1", PromoCodeProblem.BELOW_MINIMUM));
        assertThat(batchOf(coupon).handle(redeem(ORDER, "c1", ANNA, 3_000)))
                .isEqualTo(
                        new CouponRedeemed(new CommandId("c1"), ORDER, 1_000, 3_000L, null, TERMS));
    }

    @Test
    void a_discount_code_keeps_both_limits_and_a_return_frees_one_use() {
        var carl = new CustomerId(new UUID(1, 3));
        var batch = batchWithDiscountCode(2, Map.of(ANNA, 1, BEN, 1, carl, 1));

        var replies =
                Stream.of(
                                redeem(order(1), "c", ANNA, 5_000),
                                redeem(order(1), "c", ANNA, 5_000),
                                redeem(order(2), "c", ANNA, 5_000),
                                redeem(order(3), "c", BEN, 5_000),
                                returnCoupon(order(1), "c"),
                                returnCoupon(order(1), "c"),
                                redeem(order(4), "c", ANNA, 5_000),
                                redeem(order(5), "c", carl, 5_000))
                        .map(batch::handle)
                        .toList();

        var returned = new CouponReturned(new CommandId("c"), order(1));
        assertThat(replies)
                .containsExactly(
                        redeemed(order(1), "c", 1_000),
                        redeemed(order(1), "c", 1_000),
                        rejected(order(2), "c", PromoCodeProblem.USED),
                        redeemed(order(3), "c", 1_000),
                        returned,
                        returned,
                        redeemed(order(4), "c", 1_000),
                        rejected(order(5), "c", PromoCodeProblem.USED));
        assertThat(batch.changed()).extracting(Redemption::code).containsOnlyNulls();
        assertThat(batch.failedAttempts()).isEmpty();
    }

    @Test
    void a_discount_code_is_unknown_to_a_customer_without_attempts_left() {
        var batch = batchWithDiscountCode(2, Map.of(ANNA, 1));

        assertThat(batch.handle(check(ORDER, ANNA))).isInstanceOf(CouponChecked.class);
        batch.handle(
                new CheckCoupon(
                        new CommandId("check"),
                        OTHER_ORDER,
                        ANNA,
                        "mailbox hash of " + ANNA,
                        new PromoCode("GUESS")));

        assertThat(batch.handle(check(ORDER, ANNA)))
                .isEqualTo(rejected(ORDER, "check", PromoCodeProblem.UNKNOWN));
        assertThat(batch.handle(redeem(ORDER, "c", ANNA, 5_000)))
                .isEqualTo(rejected(ORDER, "c", PromoCodeProblem.UNKNOWN));
    }

    @Test
    void the_minimum_uses_list_prices_and_the_discount_uses_discounted_prices() {
        var terms =
                new CouponTerms(
                        new Discount(Discount.Kind.PERCENT, 10L, null),
                        Lines.MIXED_LIST_PRICE,
                        OPEN);

        assertThat(batchOf(new AssignedCoupon(CODE, ANNA, terms)).handle(redeemMixed(ORDER)))
                .isEqualTo(
                        new CouponRedeemed(
                                new CommandId("c"),
                                ORDER,
                                670,
                                Lines.MIXED_LIST_PRICE,
                                null,
                                new PromoCodeTerms(10, null, WineSelection.ALL, false)));
    }

    @Test
    void a_fixed_discount_is_capped_at_the_eligible_lines() {
        var whites = new EligibleLines(new WineSelection(List.of("WHITE"), List.of()), false);

        assertThat(batchWithDiscountCode(whites, 1, Map.of(ANNA, 1)).handle(redeemMixed(ORDER)))
                .isEqualTo(
                        new CouponRedeemed(
                                new CommandId("c"),
                                ORDER,
                                700,
                                null,
                                List.of(Lines.WHITE),
                                new PromoCodeTerms(100, 1_000L, whites.wines(), false)));
    }

    @Test
    void a_full_price_code_skips_discounted_lines() {
        var batch = batchWithDiscountCode(new EligibleLines(null, true), 1, Map.of(ANNA, 1));

        assertThat(batch.handle(redeemMixed(ORDER)))
                .isEqualTo(
                        new CouponRedeemed(
                                new CommandId("c"),
                                ORDER,
                                1_000,
                                null,
                                List.of(Lines.RED, Lines.WHITE),
                                new PromoCodeTerms(100, 1_000L, WineSelection.ALL, true)));
    }

    @Test
    void an_order_without_an_eligible_wine_is_rejected_and_takes_no_use() {
        var wines = new WineSelection(List.of("ROSE"), List.of(Lines.DISCOUNTED_RED));
        var batch = batchWithDiscountCode(new EligibleLines(wines, true), 1, Map.of(ANNA, 1));

        assertThat(batch.handle(redeemMixed(ORDER)))
                .isEqualTo(rejected(ORDER, "c", PromoCodeProblem.NO_ELIGIBLE_WINE));
        assertThat(batch.handle(check(OTHER_ORDER, ANNA))).isInstanceOf(CouponChecked.class);
        assertThat(batch.failedAttempts()).isEmpty();
    }

    private static OrderId order(int number) {
        return new OrderId(new UUID(2, number));
    }

    private static RedeemCoupon redeemMixed(OrderId order) {
        return new RedeemCoupon(
                new CommandId("c"),
                order,
                ANNA,
                "mailbox hash of " + ANNA,
                CODE.readable(),
                Lines.MIXED_LIST_PRICE,
                Lines.MIXED);
    }

    private static RedemptionBatch batchWithDiscountCode(
            int usesMax, Map<CustomerId, Integer> remainingAttempts) {
        return batchWithDiscountCode(EligibleLines.ALL, usesMax, remainingAttempts);
    }

    /// The code has the format of a coupon code, and one use per customer.
    private static RedemptionBatch batchWithDiscountCode(
            EligibleLines eligible, int usesMax, Map<CustomerId, Integer> remainingAttempts) {
        var code =
                new DiscountCode(
                        new CampaignId(new UUID(3, 1)),
                        CODE.readable().value(),
                        annasCoupon(OPEN).terms(),
                        eligible,
                        usesMax,
                        1,
                        1);
        var batch =
                new RedemptionBatch(
                        NOW,
                        List.of(),
                        List.of(new DiscountCodeUsage(code, 0, Map.of())),
                        List.of());
        batch.limitAttempts(remainingAttempts);
        return batch;
    }

    private static RedemptionBatch batchOf(AssignedCoupon coupon) {
        var batch = new RedemptionBatch(NOW, List.of(coupon), List.of(), List.of());
        batch.limitAttempts(Map.of(ANNA, 2, BEN, 2));
        return batch;
    }

    /// 1,000 won off.
    private static AssignedCoupon annasCoupon(Validity validity) {
        return new AssignedCoupon(
                CODE,
                ANNA,
                new CouponTerms(new Discount(Discount.Kind.AMOUNT, 1_000L, null), 0, validity));
    }

    private static CheckCoupon check(OrderId order, CustomerId customer) {
        return new CheckCoupon(
                new CommandId("check"),
                order,
                customer,
                "mailbox hash of " + customer,
                CODE.readable());
    }

    private static RedeemCoupon redeem(
            OrderId order, String command, CustomerId customer, long subtotal) {
        return new RedeemCoupon(
                new CommandId(command),
                order,
                customer,
                "mailbox hash of " + customer,
                CODE.readable(),
                subtotal,
                Lines.costing(subtotal));
    }

    private static ReturnCoupon returnCoupon(OrderId order, String command) {
        return new ReturnCoupon(new CommandId(command), order, CODE.readable());
    }

    private static CouponReply redeemed(OrderId order, String command, long discount) {
        return new CouponRedeemed(new CommandId(command), order, discount, null, null, TERMS);
    }

    private static CouponReply rejected(OrderId order, String command, PromoCodeProblem problem) {
        return new CouponRejected(new CommandId(command), order, problem);
    }
}
