package com.winemall.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.topic.Topics;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestTopic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

@ServiceTest
class PollConsumerIT {

    @AutoClose private static TestTopic<CouponCommand> commands;
    @AutoClose private static TestTopic<SagaReply> replies;

    private final TestService.Notes notes;
    private final JdbcClient jdbc;
    private final TestTopic<CouponCommand> deadLetters =
            TestTopic.openDeadLetters(Topics.COUPON_COMMANDS, "notes");

    PollConsumerIT(TestService.Notes notes, JdbcClient jdbc) {
        this.notes = notes;
        this.jdbc = jdbc;
    }

    @BeforeAll
    static void openTopics() {
        commands = TestTopic.open(Topics.COUPON_COMMANDS);
        replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
    }

    @AfterEach
    void close() {
        notes.faults.clear();
        deadLetters.close();
    }

    @Test
    void a_command_gets_a_reply_with_its_traceparent() {
        var command = redeem(anOrder());
        var traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-00";

        commands.sendRaw(
                command.key(),
                """
                {"commandId":"%s","orderId":"%s","customerId":"%s","promoCode":"C","subtotal":1,
                 "lines":[],"aFieldOfALaterVersion":[1]}
                """
                        .formatted(command.commandId(), command.orderId(), command.customerId())
                        .getBytes(UTF_8),
                Map.of(
                        "ce_id",
                        command.commandId().value(),
                        "ce_type",
                        "RedeemCoupon",
                        "ce_time",
                        "2026-01-01T00:00:00Z",
                        "traceparent",
                        traceparent));

        replies.await(reply -> reply.orderId().equals(command.orderId()));
        var reply =
                replies.records().stream()
                        .filter(record -> record.key().equals(command.key()))
                        .findFirst()
                        .orElseThrow();
        assertThat(TestTopic.header(reply, "ce_specversion")).isEqualTo("1.0");
        assertThat(TestTopic.header(reply, "ce_type")).isEqualTo("CouponReturned");
        assertThat(TestTopic.header(reply, "ce_source")).isEqualTo("/test-service");
        assertThat(TestTopic.header(reply, "ce_subject")).isEqualTo(command.key());
        assertThat(TestTopic.header(reply, "ce_id")).isEqualTo(command.commandId() + "/returned");
        assertThat(TestTopic.header(reply, "traceparent")).isEqualTo(traceparent);
        assertThat(effectsOf(command.orderId())).isEqualTo(1);
    }

    @Test
    void a_sampled_trace_continues_in_the_reply() {
        var command = redeem(anOrder());
        var trace = "4bf92f3577b34da6a3ce929d0e0e4736";
        var span = "00f067aa0ba902b7";

        commands.sendRaw(
                command.key(),
                JsonMapper.builder().build().writeValueAsBytes(command),
                Map.of(
                        "ce_id",
                        command.commandId().value(),
                        "ce_type",
                        "RedeemCoupon",
                        "ce_time",
                        "2026-01-01T00:00:00Z",
                        "traceparent",
                        "00-" + trace + "-" + span + "-01"));

        replies.await(reply -> reply.orderId().equals(command.orderId()));
        var reply =
                replies.records().stream()
                        .filter(record -> record.key().equals(command.key()))
                        .findFirst()
                        .orElseThrow();
        assertThat(TestTopic.header(reply, "traceparent"))
                .matches("00-" + trace + "-[0-9a-f]{16}-01")
                .doesNotContain(span);
    }

    @Test
    void a_command_delivered_twice_has_one_effect_and_two_replies() {
        var command = redeem(anOrder());

        commands.send(command.commandId().value(), command);
        commands.send(command.commandId().value(), command);

        var received = replies.await(2, reply -> reply.orderId().equals(command.orderId()));
        assertThat(received)
                .containsOnly(new CouponReturned(command.commandId(), command.orderId()));
        assertThat(effectsOf(command.orderId())).isEqualTo(1);
    }

    @Test
    void a_broken_invariant_becomes_a_dead_letter_at_once() {
        var good = Stream.generate(() -> redeem(anOrder())).limit(20).toList();
        var bad = redeem(anOrder());
        var failures = new AtomicInteger();
        notes.faults.put(
                bad.orderId(),
                () -> {
                    failures.incrementAndGet();
                    throw new IllegalStateException("this order cannot be");
                });

        good.subList(0, 10).forEach(commands::send);
        commands.send("the-bad-one", bad);
        good.subList(10, 20).forEach(commands::send);

        deadLetters.await(letter -> letter.orderId().equals(bad.orderId()));
        replies.await(20, reply -> orders(good).contains(reply.orderId()));
        var letter = deadLetters.records().getFirst();
        assertThat(TestTopic.header(letter, "ce_id")).isEqualTo("the-bad-one");
        assertThat(TestTopic.header(letter, "dlt_reason")).isEqualTo("this order cannot be");
        assertThat(TestTopic.header(letter, "dlt_topic")).isEqualTo("coupon.commands");
        assertThat(letter.key()).isEqualTo(bad.key());
        assertThat(failures.get()).as("once in the poll, once alone").isLessThanOrEqualTo(2);
    }

    @Test
    void other_exceptions_are_retried() {
        var command = redeem(anOrder());
        var failures = new AtomicInteger();
        notes.faults.put(
                command.orderId(),
                () -> {
                    if (failures.incrementAndGet() < 4) {
                        throw new NotYet();
                    }
                });

        commands.send(command);

        replies.await(reply -> reply.orderId().equals(command.orderId()));
        assertThat(deadLetters.recordsToEnd()).isEmpty();
        assertThat(effectsOf(command.orderId())).isEqualTo(1);
    }

    @Test
    @Tag("nightly")
    void after_malformed_records_the_next_one_is_handled() {
        var good = redeem(anOrder());
        var headers = Map.of("ce_id", "1", "ce_type", "RedeemCoupon", "ce_time", "now");

        commands.sendRaw(good.key(), "{not json".getBytes(UTF_8), headers);
        commands.sendRaw(good.key(), "{}".getBytes(UTF_8), Map.of());
        commands.sendRaw(
                good.key(),
                "{}".getBytes(UTF_8),
                Map.of("ce_id", "2", "ce_type", "MakeCoffee", "ce_time", "2026-01-01T00:00:00Z"));
        commands.send(good);

        replies.await(reply -> reply.orderId().equals(good.orderId()));
        await().pollInSameThread().until(() -> deadLetters.records().size() >= 3);
        assertThat(deadLetters.records())
                .extracting(letter -> TestTopic.header(letter, "dlt_reason"))
                .anyMatch(reason -> reason.contains("not a valid RedeemCoupon"))
                .anyMatch(reason -> reason.contains("missing header ce_type"))
                .anyMatch(reason -> reason.contains("no message type MakeCoffee"));
    }

    @Test
    void types_without_a_listener_are_skipped() {
        var good = redeem(anOrder());

        commands.sendRaw(
                good.key(), "{not json".getBytes(UTF_8), Map.of("ce_type", "ReturnCoupon"));
        commands.send(good);

        replies.await(reply -> reply.orderId().equals(good.orderId()));
        commands.sendRaw(good.key(), "the end".getBytes(UTF_8), Map.of());
        await().pollInSameThread().until(() -> letters().contains("the end"));
        assertThat(letters()).containsExactly("the end");
    }

    @Test
    void an_outage_causes_no_dead_letters() {
        var command = redeem(anOrder());
        var failures = new AtomicInteger();
        notes.faults.put(
                command.orderId(),
                () -> {
                    if (failures.incrementAndGet() < 6) {
                        throw new DataAccessResourceFailureException("the database is away");
                    }
                });

        commands.send(command);

        replies.await(reply -> reply.orderId().equals(command.orderId()));
        assertThat(failures.get()).isEqualTo(6);
        assertThat(deadLetters.recordsToEnd()).isEmpty();
    }

    @Test
    void an_outage_does_not_duplicate_dead_letters() {
        var first = redeem(anOrder());
        var command = redeem(anOrder());
        var held = new CountDownLatch(1);
        var proceed = new CountDownLatch(1);
        notes.faults.put(first.orderId(), () -> hold(held, proceed));
        var failures = new AtomicInteger();
        notes.faults.put(
                command.orderId(),
                () -> {
                    if (failures.incrementAndGet() < 4) {
                        throw new DataAccessResourceFailureException("the database is away");
                    }
                });

        // While the consumer is blocked, new records of a partition gather for the next poll.
        commands.send(first);
        await().until(() -> held.getCount() == 0);
        commands.sendRaw(command.key(), "fetched".getBytes(UTF_8), Map.of());
        commands.sendRaw(command.key(), "malformed".getBytes(UTF_8), Map.of());
        commands.send(command);
        proceed.countDown();

        replies.await(reply -> reply.orderId().equals(command.orderId()));
        commands.sendRaw(command.key(), "the end".getBytes(UTF_8), Map.of());
        await().pollInSameThread().until(() -> letters().contains("the end"));
        assertThat(letters()).containsExactly("fetched", "malformed", "the end");
    }

    private List<String> letters() {
        return deadLetters.records().stream()
                .map(letter -> new String(letter.value(), UTF_8))
                .toList();
    }

    private static void hold(CountDownLatch held, CountDownLatch proceed) {
        held.countDown();
        try {
            proceed.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void many_records_share_transactions() {
        var burst = Stream.generate(() -> redeem(anOrder())).limit(300).toList();
        notes.pollSizes.clear();

        burst.parallelStream().forEach(command -> commands.send(command));

        var orders = Set.copyOf(orders(burst));
        replies.await(300, reply -> orders.contains(reply.orderId()));
        assertThat(notes.pollSizes.size()).isLessThan(300);
        assertThat(notes.pollSizes).anyMatch(size -> size > 1);
    }

    private int effectsOf(OrderId order) {
        return jdbc.sql("select count(*) from effect where order_id = :id")
                .param("id", order.value())
                .query(Integer.class)
                .single();
    }

    private static List<OrderId> orders(List<RedeemCoupon> commands) {
        return commands.stream().map(RedeemCoupon::orderId).toList();
    }

    private static OrderId anOrder() {
        return new OrderId(UUID.randomUUID());
    }

    private static RedeemCoupon redeem(OrderId order) {
        return new RedeemCoupon(
                new CommandId(order + "/redeem"),
                order,
                new CustomerId(UUID.randomUUID()),
                null,
                new PromoCode("CODE"),
                1000,
                List.of());
    }

    /// An exception that is retried.
    private static final class NotYet extends RuntimeException {

        private static final long serialVersionUID = 1;
    }
}
