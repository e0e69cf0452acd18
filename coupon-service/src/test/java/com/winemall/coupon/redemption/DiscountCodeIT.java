package com.winemall.coupon.redemption;

import static org.assertj.core.api.Assertions.assertThat;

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
import com.winemall.contracts.reply.CouponReply;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.coupon.AllAtOnce;
import com.winemall.coupon.Api;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Lines;
import com.winemall.coupon.Mall;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

@CouponServiceTest
class DiscountCodeIT {

    private static final String PATH = "/api/discount-codes";
    private static final CommandId COMMAND = new CommandId("command");
    private static final PromoCodeTerms TEN_PERCENT =
            new PromoCodeTerms(10, null, WineSelection.ALL, false);
    private static final Duration ATTEMPT_WINDOW = Duration.ofMinutes(10);

    private final String code = "WELCOME" + Integer.toUnsignedString(UUID.randomUUID().hashCode());
    private final Mall mall;
    private final CouponCommandHandler handler;
    private final JdbcClient jdbc;
    private final TestClock clock;
    private final CustomerId anna;

    DiscountCodeIT(Mall mall, CouponCommandHandler handler, JdbcClient jdbc, TestClock clock) {
        this.mall = mall;
        this.handler = handler;
        this.jdbc = jdbc;
        this.clock = clock;
        this.anna = mall.aCustomer();
    }

    /// All tests send their requests from one address.
    @BeforeEach
    @AfterEach
    void reset_the_attempts() {
        jdbc.sql("delete from code_guess").update();
    }

    @AfterEach
    void all_invariants_hold() {
        assertThat(mall.broken()).isEmpty();
    }

    @Test
    void a_customer_gets_a_quote_and_an_order_gets_that_discount() {
        create(Map.of("minimumSubtotal", 5_000));
        var input = " " + code.toLowerCase(Locale.ROOT);
        var order = order(anna, input, 5_009);

        assertThat(quote(mall.api().as(anna), input).body())
                .hasToString(
                        """
                        {"code":"%s","discount":{"type":"PERCENT","value":10},"minimumSubtotal":5000,\
                        "terms":{"percent":10,"wines":{"types":[],"productIds":[]},"fullPriceOnly":false}}\
                        """
                                .formatted(code));
        assertRejected(order(anna, code, 4_999), PromoCodeProblem.BELOW_MINIMUM);
        assertThat(handle(order))
                .isEqualTo(
                        new CouponRedeemed(
                                COMMAND, order.orderId(), 500, 5_000L, null, TEN_PERCENT));
        assertThat(quote(mall.api().as(anna), code).problem())
                .isEqualTo("409 DISCOUNT_CODE_ALREADY_USED");
        assertThat(quote(mall.api().as(mall.aCustomer()), code).status()).isEqualTo(200);
    }

    @Test
    void a_limit_per_customer_counts_confirmed_mailboxes_and_not_accounts() {
        create(Map.of());
        var first = order(anna);
        handle(first);

        assertThat(quote(mall.api(), code).problem()).isEqualTo("403 EMAIL_NOT_CONFIRMED");
        assertRejected(orderOfNewAccount(null), PromoCodeProblem.EMAIL_NOT_CONFIRMED);
        assertRejected(orderOfNewAccount(first.mailboxHash()), PromoCodeProblem.USED);
    }

    @Test
    void a_code_without_a_limit_per_customer_needs_no_confirmed_address() {
        var discount = Map.of("type", "PERCENT", "value", 10);
        mall.admin().post(PATH, json(Map.of("code", code, "discount", discount, "usesMax", 2)));

        assertThat(quote(mall.api(), code).status()).isEqualTo(200);
        assertThat(
                        handler.handle(
                                List.of(
                                        orderOfNewAccount(null),
                                        orderOfNewAccount(null),
                                        orderOfNewAccount(null))))
                .hasExactlyElementsOfTypes(
                        CouponRedeemed.class, CouponRedeemed.class, CouponRejected.class);
    }

    @Test
    void concurrent_instances_keep_the_total_limit_and_a_return_frees_one_use() {
        create(Map.of("usesMax", 100));

        var winners = race(50, mall::aCustomer);

        assertThat(winners).hasSize(100);
        assertThat(mall.admin().get(PATH).body().at("/content/0/uses").asInt()).isEqualTo(100);
        assertThat(quote(mall.api(), code).problem()).isEqualTo("409 DISCOUNT_CODE_USED_UP");
        handle(returnCoupon(winners.getFirst()));
        handle(returnCoupon(winners.getFirst()));
        assertThat(race(1, mall::aCustomer)).hasSize(1);
    }

    @Test
    void concurrent_instances_keep_the_limit_per_customer() {
        create(Map.of("usesPerCustomer", 3));

        assertThat(race(2, () -> anna)).hasSize(3);
    }

    @Test
    void a_code_works_only_between_its_dates() {
        var start = clock.instant().plusSeconds(60);
        create(Map.of("validFrom", start, "validUntil", start.plusSeconds(60)));

        assertThat(quote(mall.api(), code).problem()).isEqualTo("409 DISCOUNT_CODE_NOT_YET_VALID");
        assertRejected(order(anna), PromoCodeProblem.NOT_YET_VALID);
        clock.advance(Duration.ofMinutes(1));
        assertThat(handle(order(mall.aCustomer()))).isInstanceOf(CouponRedeemed.class);
        clock.advance(Duration.ofMinutes(1));
        assertThat(quote(mall.api(), code).problem()).isEqualTo("409 DISCOUNT_CODE_EXPIRED");
        assertRejected(order(anna), PromoCodeProblem.EXPIRED);
    }

    @Test
    void a_closed_code_can_be_created_again_and_its_orders_keep_their_terms() {
        var id = create(Map.of("minimumSubtotal", 1_000)).text("id");
        var earlier = order(anna);
        var reply = handle(earlier);
        assertThat(create(Map.of("code", code.toLowerCase(Locale.ROOT))).problem())
                .isEqualTo("409 DISCOUNT_CODE_EXISTS");

        mall.admin().post(PATH + "/" + id + "/close");
        assertRejected(order(mall.aCustomer()), PromoCodeProblem.EXPIRED);
        create(Map.of("usesMax", 1));

        assertThat(handle(earlier)).isEqualTo(reply);
        assertThat(
                        handler.handle(
                                List.of(order(anna), returnCoupon(earlier.orderId()), order(anna))))
                .hasExactlyElementsOfTypes(
                        CouponRedeemed.class, CouponReturned.class, CouponRejected.class);
    }

    @Test
    void quotes_and_orders_share_one_attempt_limit_that_hides_valid_codes() {
        create(Map.of());

        for (int i = 0; i < 5; i++) {
            assertThat(quote(mall.api().as(anna), "GUESS").problem())
                    .isEqualTo("404 DISCOUNT_CODE_NOT_FOUND");
            assertRejected(order(anna, "GUESS", 5_000), PromoCodeProblem.UNKNOWN);
        }

        assertThat(quote(mall.api().as(anna), code).problem()).isEqualTo("429 TOO_MANY_REQUESTS");
        assertRejected(order(anna), PromoCodeProblem.UNKNOWN);
        clock.advance(ATTEMPT_WINDOW);
        assertThat(handle(order(anna))).isInstanceOf(CouponRedeemed.class);
    }

    @Test
    void concurrent_guesses_of_visitors_cannot_exceed_the_limit_of_their_address() {
        create(Map.of());

        var statuses =
                AllAtOnce.run(
                        6,
                        _ ->
                                Stream.generate(() -> quote(mall.api(), "GUESS").status())
                                        .limit(20)
                                        .toList());

        assertThat(statuses.stream().flatMap(List::stream))
                .containsOnly(404, 429)
                .filteredOn(status -> status == 404)
                .hasSize(100);
        assertThat(quote(mall.api(), code).status()).isEqualTo(429);
    }

    @Test
    void codes_are_validated_and_hidden_from_customers() {
        assertThat(create(Map.of("code", "A B", "usesMax", 0)).invalidFields())
                .containsExactlyInAnyOrder("code", "usesMax");
        assertThat(create(Map.of("validUntil", Instant.EPOCH)).invalidFields())
                .containsExactly("validUntil");
        var id = create(Map.of()).text("id");

        assertThat(mall.api().as(anna).get(PATH).status()).isEqualTo(403);
        assertThat(mall.api().as(anna).post(PATH + "/" + id + "/close").status()).isEqualTo(403);
        assertThat(mall.api().get("/api/coupon-campaigns/" + id).status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"uses_max", "uses_per_customer"})
    void the_audit_finds_an_exceeded_limit(String limit) {
        var id = create(Map.of("usesPerCustomer", 2)).text("id");
        var since = clock.instant();
        var orders = race(1, () -> anna);
        jdbc.sql("update discount_code set " + limit + " = 1 where code = ?").param(code).update();

        var broken = mall.broken();
        var incremental = mall.admin().get("/audit/checks?since=" + since).body();
        handle(returnCoupon(orders.getFirst()));

        assertThat(broken)
                .containsExactly(
                        "DISCOUNT_CODE_WITHIN_LIMITS: " + id + " has 2 uses, up to 2 per customer");
        assertThat(incremental.findValuesAsString("subject")).containsExactly(id);
    }

    @Test
    void a_repair_restores_a_lost_use_once() {
        create(Map.of("usesPerCustomer", 2));
        var repair = "/repairs/redemptions/" + mall.anOrder();
        var lost =
                json(
                        Map.of(
                                "promoCode",
                                code,
                                "discount",
                                500,
                                "customerId",
                                anna.value(),
                                "mailboxHash",
                                order(anna).mailboxHash()));

        var results =
                Stream.of(true, false, false)
                        .map(preview ->
                                mall.admin()
                                        .post(repair + "?preview=" + preview, lost)
                                        .body()
                                        .asBoolean())
                        .toList();

        assertThat(results).containsExactly(true, true, false);
        assertThat(mall.admin().get(repair).body().toString()).contains(code, anna.toString());
        assertThat(race(1, () -> anna)).hasSize(1);
    }

    @Test
    void a_limited_code_discounts_only_its_wines_at_full_price() {
        var wines = new WineSelection(List.of("RED"), List.of(Lines.WHITE));
        var created = create(Map.of("wines", wines, "fullPriceOnly", true));
        var order = mixedOrder();

        assertThat(List.of(created.body(), quote(mall.api().as(anna), code).body()))
                .allSatisfy(body -> {
                    assertThat(
                                    JsonMapper.shared()
                                            .treeToValue(body.path("wines"), WineSelection.class))
                            .isEqualTo(wines);
                    assertThat(body.path("fullPriceOnly").asBoolean()).isTrue();
                });
        var reply =
                new CouponRedeemed(
                        COMMAND,
                        order.orderId(),
                        270,
                        null,
                        List.of(Lines.RED, Lines.WHITE),
                        new PromoCodeTerms(10, null, wines, true));
        assertThat(handle(order)).isEqualTo(reply);
        assertThat(handle(order)).as("the duplicate").isEqualTo(reply);
        assertThat(handle(returnCoupon(order.orderId()))).isInstanceOf(CouponReturned.class);
    }

    @Test
    void a_limited_code_is_rejected_without_an_eligible_wine() {
        create(Map.of("wines", new WineSelection(List.of("WHITE"), List.of())));

        assertRejected(order(anna), PromoCodeProblem.NO_ELIGIBLE_WINE);
        assertThat(handle(mixedOrder())).isInstanceOf(CouponRedeemed.class);
    }

    @Test
    void an_empty_selection_does_not_limit_a_code() {
        assertThat(create(Map.of("wines", WineSelection.ALL)).body().has("wines")).isFalse();
        var order = mixedOrder();

        assertThat(handle(order))
                .isEqualTo(
                        new CouponRedeemed(COMMAND, order.orderId(), 670, null, null, TEN_PERCENT));
    }

    @Test
    void an_edit_keeps_the_counts_and_the_replies_of_earlier_orders() {
        var id =
                create(
                                Map.of(
                                        "minimumSubtotal",
                                        1_000,
                                        "fullPriceOnly",
                                        true,
                                        "validUntil",
                                        clock.instant().plusSeconds(60)))
                        .text("id");
        var earlier = mixedOrder();
        var reply = handle(earlier);
        clock.advance(Duration.ofMinutes(1));

        var edited = edit(id, Map.of("minimumSubtotal", 9_000, "usesPerCustomer", 1));

        assertThat(edited.body().path("uses").asInt()).isEqualTo(1);
        assertThat(handle(earlier)).isEqualTo(reply);
        assertRejected(order(anna, code, 9_000), PromoCodeProblem.USED);
        assertRejected(order(mall.aCustomer()), PromoCodeProblem.BELOW_MINIMUM);
        assertThat(handle(order(mall.aCustomer(), code, 9_000))).isInstanceOf(CouponRedeemed.class);
    }

    @Test
    void a_total_limit_below_the_uses_only_stops_new_orders() {
        var id = create(Map.of("usesMax", 3)).text("id");
        var orders = race(1, mall::aCustomer);

        assertThat(edit(id, Map.of("usesMax", 2)).status()).isEqualTo(200);

        assertThat(mall.broken()).isEmpty();
        handle(returnCoupon(orders.get(0)));
        assertRejected(order(anna), PromoCodeProblem.USED);
        handle(returnCoupon(orders.get(1)));
        assertThat(race(1, mall::aCustomer)).hasSize(1);
    }

    @Test
    void an_added_limit_per_customer_counts_earlier_uses() {
        var id = create(Map.of()).text("id");
        edit(id, Map.of());
        assertThat(
                        handler.handle(
                                List.of(
                                        order(anna),
                                        order(anna),
                                        orderOfNewAccount(null),
                                        orderOfNewAccount(null))))
                .hasOnlyElementsOfType(CouponRedeemed.class);

        edit(id, Map.of("usesPerCustomer", 1));

        assertRejected(order(anna), PromoCodeProblem.USED);
        assertRejected(orderOfNewAccount(null), PromoCodeProblem.EMAIL_NOT_CONFIRMED);
        assertThat(handle(order(mall.aCustomer()))).isInstanceOf(CouponRedeemed.class);
    }

    @Test
    void a_use_without_a_mailbox_counts_for_its_account() {
        var id = create(Map.of()).text("id");
        edit(id, Map.of());
        var unconfirmed = orderOfNewAccount(null);
        handle(unconfirmed);

        edit(id, Map.of("usesPerCustomer", 1));

        assertRejected(order(unconfirmed.customerId()), PromoCodeProblem.USED);
        assertThat(handle(order(anna))).isInstanceOf(CouponRedeemed.class);
    }

    @Test
    void the_audit_finds_a_limit_that_is_exceeded_after_an_edit() {
        var id = create(Map.of()).text("id");
        handle(order(anna));
        edit(id, Map.of("usesMax", 2));
        var later = order(anna);
        handle(later);
        jdbc.sql("update discount_code set uses_max = 1 where code = ?").param(code).update();

        var broken = mall.broken();
        handle(returnCoupon(later.orderId()));

        assertThat(broken).singleElement().asString().startsWith("DISCOUNT_CODE_WITHIN_LIMITS");
    }

    @Test
    void edits_and_wines_are_validated() {
        assertThat(
                        create(Map.of("wines", new WineSelection(List.of("red wine"), List.of())))
                                .invalidFields())
                .containsExactly("wines.types");
        var id = create(Map.of()).text("id");
        var end = clock.instant().plusSeconds(60);

        assertThat(edit(id, Map.of("usesMax", 0)).invalidFields()).containsExactly("usesMax");
        assertThat(edit(id, Map.of("validFrom", end, "validUntil", end)).invalidFields())
                .containsExactly("validFrom");
        assertThat(mall.api().as(anna).put(PATH + "/" + id + "/limits", "{}").status())
                .isEqualTo(403);
        assertThat(edit(UUID.randomUUID().toString(), Map.of()).problem())
                .isEqualTo("404 DISCOUNT_CODE_NOT_FOUND");
        mall.admin().post(PATH + "/" + id + "/close");
        assertThat(edit(id, Map.of()).problem()).isEqualTo("409 DISCOUNT_CODE_CLOSED");
    }

    /// Handles ten batches concurrently, and returns the orders that got the discount.
    private List<OrderId> race(int batchSize, Supplier<CustomerId> customers) {
        var replies =
                AllAtOnce.run(
                        10,
                        _ ->
                                handler.handle(
                                        Stream.generate(customers)
                                                .limit(batchSize)
                                                .map(this::order)
                                                .toList()));
        return replies.stream()
                .flatMap(List::stream)
                .filter(CouponRedeemed.class::isInstance)
                .map(CouponReply::orderId)
                .toList();
    }

    private Api.Response create(Map<String, ?> terms) {
        Map<String, Object> body = new HashMap<>(terms);
        body.putIfAbsent("code", code);
        body.putIfAbsent("usesPerCustomer", 1);
        body.put("discount", Map.of("type", "PERCENT", "value", 10));
        return mall.admin().post(PATH, json(body));
    }

    private Api.Response edit(String id, Map<String, ?> limits) {
        return mall.admin().put(PATH + "/" + id + "/limits", json(limits));
    }

    private static Api.Response quote(Api client, String input) {
        return client.post(PATH + "/quotes", json(Map.of("code", input)));
    }

    private static String json(Object value) {
        return JsonMapper.shared().writeValueAsString(value);
    }

    private RedeemCoupon order(CustomerId customer) {
        return order(customer, code, 5_000);
    }

    private RedeemCoupon order(CustomerId customer, String input, long subtotal) {
        return new RedeemCoupon(
                COMMAND,
                mall.anOrder(),
                customer,
                "mailbox hash of " + customer,
                new PromoCode(input),
                subtotal,
                Lines.costing(subtotal));
    }

    private RedeemCoupon mixedOrder() {
        return new RedeemCoupon(
                COMMAND,
                mall.anOrder(),
                anna,
                "mailbox hash of " + anna,
                new PromoCode(code),
                Lines.MIXED_LIST_PRICE,
                Lines.MIXED);
    }

    private RedeemCoupon orderOfNewAccount(String mailboxHash) {
        return new RedeemCoupon(
                COMMAND,
                mall.anOrder(),
                mall.aCustomer(),
                mailboxHash,
                new PromoCode(code),
                5_000,
                Lines.costing(5_000));
    }

    private ReturnCoupon returnCoupon(OrderId order) {
        return new ReturnCoupon(COMMAND, order, new PromoCode(code));
    }

    private CouponReply handle(CouponCommand command) {
        return handler.handle(List.of(command)).getFirst();
    }

    private void assertRejected(RedeemCoupon order, PromoCodeProblem problem) {
        assertThat(handle(order)).isEqualTo(new CouponRejected(COMMAND, order.orderId(), problem));
    }
}
