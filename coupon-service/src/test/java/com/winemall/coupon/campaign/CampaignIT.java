package com.winemall.coupon.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CampaignId;
import com.winemall.coupon.Api;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import com.winemall.starter.IdGenerator;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

@CouponServiceTest
class CampaignIT {

    private static final String CAMPAIGNS = "/api/coupon-campaigns";

    private final Mall mall;
    private final TestClock clock;
    private final IdGenerator ids;

    CampaignIT(Mall mall, TestClock clock, IdGenerator ids) {
        this.mall = mall;
        this.clock = clock;
        this.ids = ids;
    }

    @Test
    void a_created_campaign_is_public() {
        var before = clock.instant();
        var from = before.plusSeconds(60);
        var until = before.plusSeconds(3_600);

        var created =
                mall.admin()
                        .post(
                                CAMPAIGNS,
                                """
                                {"name":"봄 와인","discount":{"type":"PERCENT","value":15,"max":5000},
                                 "minimumSubtotal":30000,"quantity":1000000,
                                 "validFrom":"%s","validUntil":"%s"}
                                """
                                        .formatted(from, until));

        assertThat(created.status()).isEqualTo(201);
        var id = created.text("id");
        var createdAt = Instant.parse(created.text("createdAt"));
        assertThat(createdAt).isBetween(before, clock.instant());
        assertThat(created.location()).contains(CAMPAIGNS + "/" + id);
        assertThat(created.body().toString())
                .isEqualTo(
                        """
                        {"id":"%s","name":"봄 와인","discount":{"type":"PERCENT","value":15,"max":5000},\
                        "minimumSubtotal":30000,"quantity":1000000,"remaining":1000000,"waiting":0,\
                        "validFrom":"%s","validUntil":"%s","createdAt":"%s","lotteryHash":"%s"}\
                        """
                                .formatted(
                                        id, from, until, createdAt, created.text("lotteryHash")));
        assertThat(created.text("lotteryHash")).hasSize(64);
        assertThat(mall.api().get(CAMPAIGNS + "/" + id).body()).isEqualTo(created.body());
    }

    @Test
    void optional_fields_without_a_value_are_absent() {
        var created = create(body("Plain", "{\"type\":\"AMOUNT\",\"value\":1,\"max\":7}", "1"));

        assertThat(created.status()).isEqualTo(201);
        assertThat(created.body().path("discount").toString())
                .isEqualTo("{\"type\":\"AMOUNT\",\"value\":1}");
        assertThat(created.body().path("minimumSubtotal").asInt()).isZero();
        assertThat(created.body().has("validFrom")).isFalse();
    }

    @Test
    void campaigns_are_listed_in_pages_newest_first() {
        var first = mall.campaignOf(1);
        var second = mall.campaignOf(1);

        var page = mall.api().get(CAMPAIGNS + "?page=0&size=1").body();
        var next = mall.api().get(CAMPAIGNS + "?page=1&size=1").body();

        assertThat(idsOf(page)).containsExactly(second.toString());
        assertThat(idsOf(next)).containsExactly(first.toString());
        assertThat(page.path("page").path("size").asInt()).isEqualTo(1);
        assertThat(page.path("page").path("totalElements").asInt())
                .isEqualTo(page.path("page").path("totalPages").asInt())
                .isGreaterThanOrEqualTo(2);
    }

    @Test
    void an_unknown_campaign_is_not_found() {
        var id = ids.next();

        assertThat(mall.api().get(CAMPAIGNS + "/" + id).problem())
                .isEqualTo("404 CAMPAIGN_NOT_FOUND");
        assertThat(mall.issue(new CampaignId(id), 1).problem()).isEqualTo("404 CAMPAIGN_NOT_FOUND");
        assertThat(mall.api().get(CAMPAIGNS + "/spring").invalidFields())
                .containsExactly("campaignId");
        assertThat(mall.api().get(CAMPAIGNS + "?size=101").invalidFields()).containsExactly("size");
    }

    @Test
    void only_administrators_create_campaigns_and_issue_coupons() {
        var body = body("Mine", "{\"type\":\"AMOUNT\",\"value\":1}", "1");
        var campaign = mall.campaignOf(1);
        var customer = mall.api().as(mall.aCustomer());

        assertThat(mall.api().post(CAMPAIGNS, body).problem()).isEqualTo("401 UNAUTHENTICATED");
        assertThat(customer.post(CAMPAIGNS, body).problem()).isEqualTo("403 FORBIDDEN");
        assertThat(customer.post(Mall.path(campaign) + "/issues", "{\"quantity\":1}").problem())
                .isEqualTo("403 FORBIDDEN");
        assertThat(mall.api().post(Mall.path(campaign) + "/issues", "{\"quantity\":1}").problem())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(mall.getCampaign(campaign).path("quantity").asInt()).isEqualTo(1);
    }

    @Test
    void the_same_key_creates_one_campaign_and_another_body_is_rejected() {
        var admin = mall.admin().withKey(ids.next().toString());
        var body = body("Once", "{\"type\":\"AMOUNT\",\"value\":1}", "1");

        var first = admin.post(CAMPAIGNS, body);
        var again = admin.post(CAMPAIGNS, body);
        var other = admin.post(CAMPAIGNS, body.replace("Once", "Twice"));

        assertThat(first.status()).isEqualTo(201);
        assertThat(again).isEqualTo(first);
        assertThat(other.problem()).isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
    }

    @Test
    void the_same_key_issues_once() {
        var campaign = mall.campaignOf(1);
        var admin = mall.admin().withKey(ids.next().toString());

        var first = admin.post(Mall.path(campaign) + "/issues", "{\"quantity\":5}");
        var again = admin.post(Mall.path(campaign) + "/issues", "{\"quantity\":5}");

        assertThat(first.status()).isEqualTo(202);
        assertThat(again).isEqualTo(first);
        assertThat(first.body().path("quantity").asInt()).isEqualTo(6);
        assertThat(mall.getCampaign(campaign).path("remaining").asInt()).isEqualTo(6);
    }

    @Test
    void a_campaign_has_a_maximum_of_coupons() {
        var campaign = mall.campaignOf(1_000_000);
        for (int i = 0; i < 8; i++) {
            assertThat(mall.issue(campaign, 1_000_000).status()).isEqualTo(202);
        }
        assertThat(mall.issue(campaign, 999_900).status()).isEqualTo(202);

        assertThat(mall.issue(campaign, 101).problem()).isEqualTo("409 CAMPAIGN_LIMIT_REACHED");
        assertThat(mall.issue(campaign, 100).status()).isEqualTo(202);
        assertThat(mall.issue(campaign, 1).problem()).isEqualTo("409 CAMPAIGN_LIMIT_REACHED");
        assertThat(mall.getCampaign(campaign).path("quantity").asInt()).isEqualTo(10_000_000);
    }

    @Test
    void no_coupons_are_issued_after_the_end_of_the_campaign() {
        var campaign =
                mall.campaign(1, "{\"type\":\"AMOUNT\",\"value\":1}", 0, Duration.ofMinutes(1));
        clock.advance(Duration.ofMinutes(1));

        assertThat(mall.issue(campaign, 1).problem()).isEqualTo("409 CAMPAIGN_NOT_OPEN");
    }

    @ParameterizedTest
    @CsvSource({"0", "-1", "1000001", "1.5", "\"5\"", "null"})
    void an_issue_with_an_invalid_quantity_is_rejected(String quantity) {
        var campaign = mall.campaignOf(1);

        var response =
                mall.admin()
                        .post(
                                Mall.path(campaign) + "/issues",
                                "{\"quantity\":%s}".formatted(quantity));

        assertThat(response.problem()).isEqualTo("400 INVALID_REQUEST");
        assertThat(response.invalidFields()).containsExactly("quantity");
    }

    static Stream<Arguments> invalidCampaigns() {
        var good = "{\"type\":\"AMOUNT\",\"value\":1}";
        var ago = "2020-01-01T00:00:00Z";
        return Stream.of(
                Arguments.of(body("", good, "1"), "name"),
                Arguments.of(body(" ", good, "1"), "name"),
                Arguments.of(body("x".repeat(201), good, "1"), "name"),
                Arguments.of(body("a\\u0000b", good, "1"), "name"),
                Arguments.of(body("A", good, "1,\"name\":5"), "name"),
                Arguments.of(body("A", "null", "1"), "discount"),
                Arguments.of(body("A", "{\"type\":0,\"value\":1}", "1"), "discount.type"),
                Arguments.of(body("A", "{\"type\":\"GIFT\",\"value\":1}", "1"), "discount.type"),
                Arguments.of(body("A", "{\"value\":1}", "1"), "discount.type"),
                Arguments.of(body("A", "{\"type\":\"AMOUNT\"}", "1"), "discount.value"),
                Arguments.of(body("A", "{\"type\":\"AMOUNT\",\"value\":0}", "1"), "discount.value"),
                Arguments.of(
                        body("A", "{\"type\":\"AMOUNT\",\"value\":1.5}", "1"), "discount.value"),
                Arguments.of(
                        body("A", "{\"type\":\"PERCENT\",\"value\":0}", "1"), "discount.value"),
                Arguments.of(
                        body("A", "{\"type\":\"PERCENT\",\"value\":101}", "1"), "discount.value"),
                Arguments.of(
                        body("A", "{\"type\":\"PERCENT\",\"value\":10,\"max\":0}", "1"),
                        "discount.max"),
                Arguments.of(body("A", good, "0"), "quantity"),
                Arguments.of(body("A", good, "1000001"), "quantity"),
                Arguments.of(body("A", good, "null"), "quantity"),
                Arguments.of(body("A", good, "1,\"minimumSubtotal\":-1"), "minimumSubtotal"),
                Arguments.of(
                        body("A", good, "1,\"validFrom\":\"2999-01-01T00:00:00Z\""), "validFrom"),
                Arguments.of(
                        body("A", good, "1,\"validFrom\":\"-999999999-01-01T00:00:00Z\""),
                        "validFrom"),
                Arguments.of(body("A", good, "1,\"validFrom\":\"tomorrow\""), "validFrom"),
                Arguments.of(body("A", good, "1,\"validUntil\":\"" + ago + "\""), "validUntil"),
                Arguments.of(
                        body("A", good, "1,\"validUntil\":\"+999999999-01-01T00:00:00Z\""),
                        "validUntil"),
                Arguments.of(body("A", good, "1,\"validUntil\":null"), "validUntil"),
                Arguments.of("{\"name\":", "body"));
    }

    @ParameterizedTest
    @MethodSource("invalidCampaigns")
    void an_invalid_campaign_is_rejected_with_the_invalid_field(String body, String field) {
        var response = create(body);

        assertThat(response.problem()).isEqualTo("400 INVALID_REQUEST");
        assertThat(response.invalidFields()).containsExactly(field);
    }

    private Api.Response create(String body) {
        return mall.admin().post(CAMPAIGNS, body);
    }

    private static List<String> idsOf(JsonNode page) {
        return StreamSupport.stream(page.path("content").spliterator(), false)
                .map(campaign -> campaign.path("id").asString())
                .toList();
    }

    /// The last of two fields with one name is the one that counts.
    private static String body(String name, String discount, String quantity) {
        return """
        {"name":"%s","validUntil":"%s","discount":%s,"quantity":%s}
        """
                .formatted(name, TestClock.now().plusSeconds(86_400), discount, quantity);
    }
}
