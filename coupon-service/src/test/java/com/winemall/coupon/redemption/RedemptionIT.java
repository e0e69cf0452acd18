package com.winemall.coupon.redemption;

import static com.winemall.coupon.Commands.redeem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.topic.Topics;
import com.winemall.coupon.AllAtOnce;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import com.winemall.coupon.claim.ClaimOutcome.Claimed;
import com.winemall.coupon.claim.ClaimService;
import com.winemall.starter.messaging.MessagePublisher;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

@CouponServiceTest
class RedemptionIT {

    private static final PromoCodeTerms THOUSAND_OFF =
            new PromoCodeTerms(100, 1_000L, WineSelection.ALL, false);
    private static final String PERCENT = "{\"type\":\"PERCENT\",\"value\":10,\"max\":2000}";

    @AutoClose private static TestTopic<CouponCommand> commands;
    @AutoClose private static TestTopic<SagaReply> replies;
    @AutoClose private static TestTopic<CouponCommand> deadLetters;

    private final Mall mall;
    private final CouponCommandHandler handler;
    private final ClaimService claims;
    private final MessagePublisher publisher;
    private final MeterRegistry meters;
    private final TestClock clock;

    private final CustomerId anna;
    private final OrderId order;

    RedemptionIT(
            Mall mall,
            CouponCommandHandler handler,
            ClaimService claims,
            MessagePublisher publisher,
            MeterRegistry meters,
            TestClock clock) {
        this.mall = mall;
        this.handler = handler;
        this.claims = claims;
        this.publisher = publisher;
        this.meters = meters;
        this.clock = clock;
        this.anna = mall.aCustomer();
        this.order = mall.anOrder();
    }

    @BeforeAll
    static void listen() {
        commands = TestTopic.open(Topics.COUPON_COMMANDS);
        replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
        deadLetters = TestTopic.openDeadLetters(Topics.COUPON_COMMANDS, "redemption");
    }

    @AfterEach
    void all_invariants_hold() {
        assertThat(deadLetters.messages()).isEmpty();
        assertThat(mall.broken()).isEmpty();
    }

    @Test
    void an_order_uses_a_coupon_and_its_owner_sees_which() {
        var campaign = mall.campaign(1, PERCENT, 10_000, Duration.ofHours(1));
        var code = mall.couponOf(campaign, anna);

        commands.send(redeem(order, anna, code, 10_009));

        assertThat(replyTo(order, "redeem"))
                .isEqualTo(
                        new CouponRedeemed(
                                id(order, "redeem"),
                                order,
                                1_000,
                                10_000L,
                                null,
                                new PromoCodeTerms(10, 2_000L, WineSelection.ALL, false)));
        assertThat(
                        replies.records().stream()
                                .filter(record -> record.key().equals(order.toString()))
                                .map(record -> TestTopic.header(record, "ce_id")))
                .containsExactly(order + "/redeem/CouponRedeemed");
        var ownCoupons = mall.api().as(anna).get("/api/coupons").body().path("content").path(0);
        assertThat(ownCoupons.path("used").asBoolean()).isTrue();
        assertThat(ownCoupons.path("usedByOrder").asString()).isEqualTo(order.toString());
        assertThat(mall.returnCoupon(code, anna).problem()).isEqualTo("409 COUPON_IN_USE");
    }

    @Test
    void a_code_can_be_typed_in_several_forms() {
        var code = mall.couponOf(mall.campaignOf(1), anna);
        var input = new PromoCode(code.value().toLowerCase(Locale.ROOT).replace("-", ""));

        commands.send(redeem(order, anna, input, 700));

        assertThat(replyTo(order, "redeem"))
                .isEqualTo(
                        new CouponRedeemed(
                                id(order, "redeem"), order, 700, null, null, THOUSAND_OFF));
    }

    @Test
    void a_returned_coupon_is_unused_again_for_the_same_person() {
        var campaign = mall.campaignOf(1);
        var code = mall.couponOf(campaign, anna);
        var next = mall.anOrder();
        commands.send(redeem(order, anna, code, 5_000));
        replyTo(order, "redeem");

        commands.send(returnCoupon(order, code));

        assertThat(replyTo(order, "return"))
                .isEqualTo(new CouponReturned(id(order, "return"), order));
        assertThat(mall.claimOf(campaign, anna).text("couponCode")).isEqualTo(code.value());
        commands.send(redeem(next, anna, code, 5_000));
        assertThat(replyTo(next, "redeem"))
                .isEqualTo(
                        new CouponRedeemed(
                                id(next, "redeem"), next, 1_000, null, null, THOUSAND_OFF));
    }

    @Test
    void commands_delivered_twice_get_the_same_replies() {
        var code = mall.couponOf(mall.campaignOf(1), anna);
        var redeem = redeem(order, anna, code, 5_000);
        commands.send(redeem);
        commands.send(redeem);
        repliesTo(order, "redeem", 2);
        commands.send(returnCoupon(order, code));
        commands.send(returnCoupon(order, code));

        var returned = repliesTo(order, "return", 2);

        assertThat(repliesTo(order, "redeem", 2))
                .containsOnly(
                        new CouponRedeemed(
                                id(order, "redeem"), order, 1_000, null, null, THOUSAND_OFF));
        assertThat(returned).containsOnly(new CouponReturned(id(order, "return"), order));
        assertThat(
                        replies.records().stream()
                                .filter(record -> record.key().equals(order.toString()))
                                .map(record -> TestTopic.header(record, "ce_id"))
                                .distinct())
                .containsExactly(
                        order + "/redeem/CouponRedeemed", order + "/return/CouponReturned");
    }

    @Test
    void a_return_may_arrive_first_and_the_late_redemption_is_rejected() {
        var code = mall.couponOf(mall.campaignOf(1), anna);
        commands.send(returnCoupon(order, code));
        commands.send(redeem(order, anna, code, 5_000));

        assertThat(replyTo(order, "return"))
                .isEqualTo(new CouponReturned(id(order, "return"), order));
        assertThat(replyTo(order, "redeem")).isEqualTo(rejected(order, PromoCodeProblem.EXPIRED));
        assertThat(mall.returnCoupon(code, anna).status()).isEqualTo(204);
    }

    @Test
    void a_redemption_redelivered_after_its_return_does_not_take_the_coupon_again() {
        var code = mall.couponOf(mall.campaignOf(1), anna);
        commands.send(redeem(order, anna, code, 5_000));
        commands.send(returnCoupon(order, code));
        replyTo(order, "return");
        commands.send(redeem(order, anna, code, 5_000));

        assertThat(repliesTo(order, "redeem", 2))
                .containsExactly(
                        new CouponRedeemed(
                                id(order, "redeem"), order, 1_000, null, null, THOUSAND_OFF),
                        rejected(order, PromoCodeProblem.EXPIRED));
        assertThat(mall.returnCoupon(code, anna).status()).isEqualTo(204);
    }

    @Test
    void only_one_of_two_concurrent_orders_gets_the_coupon() {
        var code = mall.couponOf(mall.campaignOf(1), anna);
        var other = mall.anOrder();

        publisher.sendAndAwait(
                Stream.of(redeem(order, anna, code, 5_000), redeem(other, anna, code, 5_000))
                        .map(RedemptionIT::outgoing)
                        .toList());

        var replies = List.of(replyTo(order, "redeem"), replyTo(other, "redeem"));
        assertThat(replies).filteredOn(CouponRedeemed.class::isInstance).hasSize(1);
        assertThat(replies)
                .filteredOn(CouponRejected.class::isInstance)
                .extracting(reply -> ((CouponRejected) reply).problem())
                .containsExactly(PromoCodeProblem.USED);
    }

    @Test
    void every_rejection_has_a_reason_and_is_replayed() {
        var campaign = mall.campaign(10, PERCENT, 10_000, Duration.ofMinutes(1));
        var code = mall.couponOf(campaign, anna);
        var used = mall.couponOf(campaign, mall.aCustomer());
        var bens = mall.aCustomer();
        var returned = mall.couponOf(campaign, bens);
        mall.returnCoupon(returned, bens);
        commands.send(redeem(order, anna, code, 9_999));
        assertThat(replyTo(order, "redeem"))
                .isEqualTo(rejected(order, PromoCodeProblem.BELOW_MINIMUM));

        assertThat(rejectionOf(anna, used)).isEqualTo(PromoCodeProblem.NOT_OWNER);
        assertThat(rejectionOf(bens, returned)).isEqualTo(PromoCodeProblem.UNKNOWN);
        assertThat(rejectionOf(anna, new PromoCode("ZZZZ-ZZZZ-ZZZZ-ZZZZ")))
                .isEqualTo(PromoCodeProblem.UNKNOWN);
        assertThat(rejectionOf(anna, new PromoCode("a\u0000' or 1=1 --")))
                .isEqualTo(PromoCodeProblem.UNKNOWN);
        var holder = mall.anOrder();
        commands.send(redeem(holder, anna, code, 10_000));
        replyTo(holder, "redeem");
        assertThat(rejectionOf(anna, code)).isEqualTo(PromoCodeProblem.USED);
        clock.advance(Duration.ofMinutes(1));
        commands.send(returnCoupon(holder, code));
        replyTo(holder, "return");
        assertThat(rejectionOf(anna, code)).isEqualTo(PromoCodeProblem.EXPIRED);
        commands.send(redeem(order, anna, code, 10_000));
        assertThat(repliesTo(order, "redeem", 2))
                .containsOnly(rejected(order, PromoCodeProblem.BELOW_MINIMUM));
    }

    @Test
    void guessing_does_not_reveal_which_codes_exist() {
        var bens = mall.couponOf(mall.campaignOf(1), mall.aCustomer());
        var annas = mall.couponOf(mall.campaignOf(1), anna);
        var guesses =
                IntStream.range(0, 5)
                        .mapToObj(_ -> redeem(mall.anOrder(), anna, bens, 5_000))
                        .toList();
        handler.handle(guesses);
        handler.handle(guesses);
        for (int i = 0; i < 4; i++) {
            assertThat(rejectionOf(anna, new PromoCode("GUESS")))
                    .isEqualTo(PromoCodeProblem.UNKNOWN);
        }

        assertThat(rejectionOf(anna, bens)).isEqualTo(PromoCodeProblem.NOT_OWNER);
        assertThat(rejectionOf(anna, bens)).isEqualTo(PromoCodeProblem.UNKNOWN);

        assertThat(mall.returnCoupon(annas, anna).problem()).isEqualTo("429 TOO_MANY_REQUESTS");
        commands.send(redeem(order, anna, annas, 5_000));
        assertThat(replyTo(order, "redeem"))
                .isEqualTo(
                        new CouponRedeemed(
                                id(order, "redeem"), order, 1_000, null, null, THOUSAND_OFF));
        assertThat(rejectionOf(mall.aCustomer(), bens)).isEqualTo(PromoCodeProblem.NOT_OWNER);
        clock.advance(Duration.ofMinutes(10));
        assertThat(rejectionOf(anna, bens)).isEqualTo(PromoCodeProblem.NOT_OWNER);
    }

    @Test
    void two_hundred_orders_take_a_few_transactions_of_three_statements() {
        var campaign = mall.campaignOf(200);
        var burst = ordersWithCoupons(campaign, 200);
        var orders = Set.copyOf(burst.stream().map(RedeemCoupon::orderId).toList());
        long pollsBefore = polls();
        double replaysBefore = replays();
        var statements = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(JdbcTemplate.class);
        log.setLevel(Level.DEBUG);
        log.addAppender(statements);
        statements.start();

        publisher.sendAndAwait(burst.stream().map(RedemptionIT::outgoing).toList());
        var redeemed = replies.await(200, reply -> orders.contains(reply.orderId()));

        log.detachAppender(statements);
        log.setLevel(null);
        long polls = polls() - pollsBefore;
        assertThat(redeemed).allMatch(CouponRedeemed.class::isInstance);
        assertThat(polls).isBetween(1L, 8L);
        assertThat(
                        new ArrayList<>(statements.list)
                                .stream()
                                        .filter(event ->
                                                event.getThreadName().startsWith("redemption."))
                                        .map(ILoggingEvent::getFormattedMessage)
                                        // These are only for the first record of each partition.
                                        .filter(line -> !line.contains("handled_offsets"))
                                        // This one is shared by the polls of a moment.
                                        .filter(line -> !line.contains("into database_heartbeat"))
                                        .filter(line ->
                                                line.startsWith(
                                                        "Executing prepared SQL statement")))
                .hasSize(Math.toIntExact(3 * polls));
        assertThat(replays()).isEqualTo(replaysBefore);
    }

    @Test
    void several_instances_redeem_a_coupon_for_one_order_only() {
        var campaign = mall.campaignOf(20);
        var coupons = ordersWithCoupons(campaign, 20);
        // Each instance has orders of its own for the same coupons, in a different order.
        var replies =
                AllAtOnce.run(6, instance -> handler.handle(othersWith(coupons, instance))).stream()
                        .flatMap(List::stream)
                        .toList();

        assertThat(replies).filteredOn(CouponRedeemed.class::isInstance).hasSize(20);
        assertThat(replies).filteredOn(CouponRejected.class::isInstance).hasSize(100);
    }

    @Test
    void an_order_that_ends_while_another_instance_redeems_for_it_keeps_no_coupon() {
        var campaign = mall.campaignOf(40);
        var orders = ordersWithCoupons(campaign, 40);

        AllAtOnce.run(
                2 * orders.size(),
                i -> i % 2 == 0 ? redeemed(orders.get(i / 2)) : returned(orders.get(i / 2)));

        assertThat(orders).allMatch(command -> returnResult(command).equals(204));
    }

    @Test
    void a_coupon_is_either_returned_or_used() {
        var campaign = mall.campaignOf(40);
        var orders = ordersWithCoupons(campaign, 40);

        var results =
                AllAtOnce.run(
                        2 * orders.size(),
                        i ->
                                i % 2 == 0
                                        ? redeemed(orders.get(i / 2))
                                        : returnResult(orders.get(i / 2)));

        for (int i = 0; i < results.size(); i += 2) {
            if (results.get(i) instanceof CouponRedeemed) {
                assertThat(results.get(i + 1)).isEqualTo(409);
            } else {
                assertThat(((CouponRejected) results.get(i)).problem())
                        .isEqualTo(PromoCodeProblem.UNKNOWN);
                assertThat(results.get(i + 1)).isEqualTo(204);
            }
        }
    }

    @Test
    void one_poll_can_return_a_coupon_and_redeem_it_for_another_order() {
        var code = mall.couponOf(mall.campaignOf(1), anna);
        var next = mall.anOrder();
        handler.handle(List.of(redeem(order, anna, code, 5_000)));

        var replies =
                handler.handle(List.of(returnCoupon(order, code), redeem(next, anna, code, 5_000)));

        assertThat(replies)
                .containsExactly(
                        new CouponReturned(id(order, "return"), order),
                        new CouponRedeemed(
                                id(next, "redeem"), next, 1_000, null, null, THOUSAND_OFF));
    }

    @Test
    void the_audit_lists_the_orders_that_have_a_coupon_a_page_at_a_time() {
        var campaign = mall.campaignOf(5);
        var orders = ordersWithCoupons(campaign, 5);
        var start = clock.instant();
        handler.handle(orders);
        handler.handle(
                List.of(returnCoupon(orders.getFirst().orderId(), orders.getFirst().promoCode())));
        var before = orders.getFirst().orderId();
        var live = orders.subList(1, 5);

        var first = mall.admin().get("/audit/live-redemptions?limit=3&after=" + before).body();
        var nextPage =
                mall.admin().get("/audit/live-redemptions?after=" + live.get(2).orderId()).body();

        var since = Instant.parse(first.path(0).path("since").asString());
        assertThat(since).isBetween(start, clock.instant());
        assertThat(first.toString())
                .isEqualTo(
                        live.subList(0, 3).stream()
                                .map(command ->
                                        """
                                        {"orderId":"%s","since":"%s"}\
                                        """
                                                .formatted(command.orderId(), since))
                                .toList()
                                .toString()
                                .replace(", ", ","));
        assertThat(nextPage).hasSize(1);
        assertThat(mall.admin().get("/audit/live-redemptions?limit=5001").invalidFields())
                .containsExactly("limit");
        assertThat(mall.api().as(anna).get("/audit/live-redemptions").problem())
                .isEqualTo("403 FORBIDDEN");
    }

    private List<RedeemCoupon> ordersWithCoupons(CampaignId campaign, int count) {
        var customers = Stream.generate(mall::aCustomer).limit(count).toList();
        var codes = AllAtOnce.run(customers, one -> couponOf(campaign, one));
        return IntStream.range(0, count)
                .mapToObj(i -> redeem(mall.anOrder(), customers.get(i), codes.get(i), 5_000))
                .toList();
    }

    private PromoCode couponOf(CampaignId campaign, CustomerId customer) {
        return Mall.decided(claims, campaign, customer) instanceof Claimed(var claim, _)
                        && claim.couponCode() != null
                ? claim.couponCode()
                : fail("no coupon");
    }

    private List<RedeemCoupon> othersWith(List<RedeemCoupon> coupons, int seed) {
        var others =
                new ArrayList<>(
                        coupons.stream()
                                .map(command ->
                                        redeem(
                                                mall.anOrder(),
                                                command.customerId(),
                                                command.promoCode(),
                                                command.subtotal()))
                                .toList());
        Collections.shuffle(others, new Random(seed));
        return others;
    }

    private Object redeemed(RedeemCoupon command) {
        return handler.handle(List.of(command)).getFirst();
    }

    private Object returned(RedeemCoupon command) {
        return handler.handle(List.of(returnCoupon(command.orderId(), command.promoCode())));
    }

    private Object returnResult(RedeemCoupon command) {
        return mall.returnCoupon(command.promoCode(), command.customerId()).status();
    }

    private PromoCodeProblem rejectionOf(CustomerId customer, PromoCode code) {
        var someOrder = mall.anOrder();
        commands.send(redeem(someOrder, customer, code, 10_000));
        return ((CouponRejected) replyTo(someOrder, "redeem")).problem();
    }

    private SagaReply replyTo(OrderId orderId, String command) {
        return repliesTo(orderId, command, 1).getFirst();
    }

    private List<SagaReply> repliesTo(OrderId orderId, String command, int count) {
        return replies.await(count, reply -> reply.commandId().equals(id(orderId, command)));
    }

    private double replays() {
        return meters.counter(
                        "winemall.poll.replays",
                        "topic",
                        "coupon.commands",
                        "consumer",
                        "redemption")
                .count();
    }

    private long polls() {
        return meters.summary(
                        "winemall.poll.records",
                        "topic",
                        "coupon.commands",
                        "consumer",
                        "redemption")
                .count();
    }

    private static Outgoing outgoing(CouponCommand command) {
        return Outgoing.to(Topics.COUPON_COMMANDS, command.commandId().value(), command);
    }

    private static ReturnCoupon returnCoupon(OrderId order, PromoCode code) {
        return new ReturnCoupon(id(order, "return"), order, code);
    }

    private static CouponRejected rejected(OrderId order, PromoCodeProblem problem) {
        return new CouponRejected(id(order, "redeem"), order, problem);
    }

    private static CommandId id(OrderId order, String command) {
        return new CommandId(order + "/" + command);
    }
}
