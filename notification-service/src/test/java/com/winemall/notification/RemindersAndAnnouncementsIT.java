package com.winemall.notification;

import static com.winemall.notification.ExternalServices.SERVICES;
import static com.winemall.notification.ExternalServices.SES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.http.HttpMethod.DELETE;
import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;
import static org.springframework.http.HttpMethod.PUT;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.notification.announcement.AnnouncementCorrectionJob;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.provider.ses.SesServer;
import com.winemall.notification.reminder.PeakForecastJob;
import com.winemall.notification.reminder.PeakLoadGauges;
import com.winemall.notification.reminder.ReminderJob;
import com.winemall.notification.sending.EmailSending;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.clients.api.product.WineLookup;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.SchemaValidationException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reminders of releases and announcements, from the request to the email provider.
@NotificationTest
class RemindersAndAnnouncementsIT {

    private static final String ADMIN = TestTokens.admin(SomeEmails.newCustomer());

    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final EmailSending sending;
    private final ReminderJob job;

    /// Each test has a release, a wine and a group of its own.
    private final SaleId release = new SaleId(UUID.randomUUID());

    private final ProductId wine = new ProductId(UUID.randomUUID());
    private final List<SaleLookup.Item> items =
            new ArrayList<>(List.of(new SaleLookup.Item(wine, 70_000L, null)));
    private final UUID group = UUID.randomUUID();
    private final Instant now = TestClock.now().truncatedTo(ChronoUnit.SECONDS);
    @Autowired private PeakForecastJob peakForecast;

    RemindersAndAnnouncementsIT(
            @LocalServerPort int port, JdbcClient jdbc, ReminderJob job, EmailSending sending) {
        this.sending = sending;
        this.jdbc = jdbc;
        this.job = job;
        // Spring would choose Apache's client, which retries a request after a 503.
        http =
                RestTestClient.bindToServer(new JdkClientHttpRequestFactory())
                        .baseUrl("http://127.0.0.1:" + port)
                        .build();
    }

    /// The tests run these polling jobs themselves. A scheduled run could read a release before a
    /// test changes it, and act on it afterwards.
    @BeforeEach
    void cancel_the_scheduled_runs(
            @Autowired ScheduledAnnotationBeanPostProcessor schedules,
            @Autowired AnnouncementCorrectionJob corrections,
            @Autowired PeakForecastJob forecast) {
        schedules.postProcessBeforeDestruction(job, "reminderJob");
        schedules.postProcessBeforeDestruction(corrections, "announcementCorrectionJob");
        schedules.postProcessBeforeDestruction(forecast, "peakForecastJob");
    }

    @BeforeEach
    void plan_a_release_for_tomorrow() {
        SERVICES.wines.put(
                wine,
                new WineLookup(wine, LocalizedText.of("Barolo", "바롤로"), 90_000, 1, 750, true, 5));
        opensIn(Duration.ofDays(1));
    }

    @AfterEach
    void end_the_outage() {
        SERVICES.isDown = false;
    }

    // Reminders.

    /// The service does not validate its mappings when it starts, so this test does.
    @Test
    void the_entities_match_the_migrated_schema(@Autowired EntityManagerFactory entities)
            throws SchemaValidationException {
        entities.getSchemaManager().validate();
    }

    @Test
    void the_peak_is_reported_from_before_the_reminders_until_after_the_payments(
            @Autowired PeakLoadGauges gauges, @Autowired MeterRegistry meters) {
        SERVICES.sales.keySet().retainAll(List.of(release));
        jdbc.sql("delete from expected_peak").update();
        assertPeak(gauges, meters, 0, 0);

        opensIn(Duration.ofMinutes(29));
        assertPeak(gauges, meters, 1, 0);
        requestReminder(customer());
        subscribe(customer());
        assertPeak(gauges, meters, 1, 2);

        opensIn(Duration.ofMinutes(-1));
        assertPeak(gauges, meters, 1, 2);
        SERVICES.isDown = true;
        assertPeak(gauges, meters, 1, 2);
        SERVICES.isDown = false;
        SERVICES.sales.remove(release);
        job.run();
        assertPeak(gauges, meters, 1, 2);

        TestClock.RUNNING.advance(Duration.ofMinutes(15));
        assertPeak(gauges, meters, 0, 0);
    }

    @Test
    void an_offer_has_one_reminder_which_begins_with_the_wine_that_the_customer_waits_for() {
        var first = new ProductId(UUID.randomUUID());
        SERVICES.wines.put(
                first, new WineLookup(first, LocalizedText.of("Chablis"), 40_000, 1, 750, true, 5));
        items.addFirst(new SaleLookup.Item(first, null, null));
        var customer = customer();
        subscribe(customer);

        opensIn(Duration.ofMinutes(10));
        job.run();

        var content =
                JsonMapper.shared()
                        .readTree(
                                jdbc.sql("select content::text from email where customer_id = ?")
                                        .param(customer.value())
                                        .query(String.class)
                                        .single());
        assertThat(content.at("/wine/productId").asString()).isEqualTo(wine.toString());
        assertThat(content.at("/otherWines/0/productId").asString()).isEqualTo(first.toString());
    }

    @Test
    void customers_who_subscribed_to_a_reminder_or_to_the_wine_get_one_email_shortly_before() {
        var requester = customer();
        var subscribed = customer();
        var both = customer();
        var cancelled = customer();
        var lostAnOrder = customer();
        List.of(requester, requester, both, cancelled).forEach(this::requestReminder);
        call(DELETE, reminder(), TestTokens.customer(cancelled), null, 204);
        List.of(subscribed, both, lostAnOrder).forEach(this::subscribe);
        jdbc.sql("update restock_subscription set ordered_at = now() where customer_id = ?")
                .param(lostAnOrder.value())
                .update();

        job.run();
        assertThat(kindsTo(requester)).isEmpty();
        opensIn(Duration.ofMinutes(10));
        job.run();
        job.run();

        assertThat(List.of(requester, subscribed, both))
                .allSatisfy(it -> assertThat(kindsTo(it)).containsExactly("RELEASE_REMINDER"));
        assertThat(List.of(cancelled, lostAnOrder))
                .allSatisfy(it -> assertThat(kindsTo(it)).isEmpty());
        assertThat(email(both, 1).text())
                .contains("you asked us to remind you", "₩70,000", "/sales/" + release);
        assertThat(email(subscribed, 1).text()).contains("Unsubscribe from emails about this wine");
        assertThat(
                        call(
                                        GET,
                                        "/api/release-reminders",
                                        TestTokens.customer(requester),
                                        null,
                                        200)
                                .findValuesAsString("saleId"))
                .containsExactly(release.toString());
    }

    @Test
    void a_customer_who_set_a_reminder_is_notified_at_once_of_each_move() {
        var customer = customer();
        requestReminder(customer);

        opensIn(Duration.ofDays(2));
        job.run();
        assertThat(email(customer, 1).text()).contains("This release has been rescheduled");
        opensIn(Duration.ofDays(1));
        job.run();

        assertThat(email(customer, 2).subject()).endsWith("New time: Barolo");
        job.run();
        assertThat(kindsTo(customer)).hasSize(2);
    }

    @Test
    void a_cancellation_is_sent_to_those_who_set_a_reminder_and_an_outage_is_none() {
        var requester = customer();
        var subscribed = customer();
        requestReminder(requester);
        subscribe(subscribed);
        SERVICES.isDown = true;
        job.run();
        assertThat(kindsTo(requester)).isEmpty();

        SERVICES.isDown = false;
        store(now.plus(Duration.ofMinutes(10)), "The ship is late.");
        job.run();

        assertThat(kindsTo(requester)).containsExactly("SALE_CANCELLED");
        assertThat(email(requester, 1).text())
                .contains("cancel the sale of Barolo", "The ship is late.");
        assertThat(kindsTo(subscribed)).isEmpty();
        assertThat(
                        call(PUT, reminder(), TestTokens.customer(requester), null, 409)
                                .path("code")
                                .asString())
                .isEqualTo("RELEASE_NOT_PLANNED");
    }

    @Test
    void a_deleted_release_is_cancelled_and_takes_no_further_request() {
        var requester = customer();
        requestReminder(requester);

        SERVICES.sales.remove(release);
        job.run();

        assertThat(email(requester, 1).subject()).endsWith("Sale cancelled: Barolo");
        call(PUT, reminder(), TestTokens.customer(requester), null, 404);
    }

    // Announcements.

    @Test
    void those_who_got_an_announcement_are_notified_of_each_move_and_of_the_cancellation(
            @Autowired AnnouncementCorrectionJob corrections) {
        var notified = users(1, true).getFirst();
        var path = draft();
        call(PUT, path + "/sending", ADMIN, "{}", 200);
        awaitEnd(path, "SENT");
        var newcomer = users(1, true).getFirst();
        corrections.run();
        assertThat(kindsTo(notified)).hasSize(1);

        opensIn(Duration.ofDays(2));
        corrections.run();
        assertThat(email(notified, 2).subject()).endsWith("New time: Barolo");
        opensIn(Duration.ofDays(1));
        corrections.run();
        corrections.run();
        assertThat(email(notified, 3).text())
                .contains("rescheduled since our last email", "Opens: ");
        store(now.plus(Duration.ofDays(1)), "Corked.");
        corrections.run();

        assertThat(email(notified, 4).subject()).endsWith("Sale cancelled: Barolo");
        assertThat(kindsTo(newcomer)).isEmpty();
    }

    @Test
    void a_lookup_that_another_instance_has_overtaken_does_not_move_the_sale_back(
            @Autowired AnnouncementCorrectionJob corrections) {
        var notified = users(1, true).getFirst();
        var path = draft();
        call(PUT, path + "/sending", ADMIN, "{}", 200);
        awaitEnd(path, "SENT");
        SERVICES.duringLookup.put(
                release,
                () -> {
                    opensIn(Duration.ofDays(2));
                    corrections.run();
                });

        corrections.run();

        assertThat(
                        jdbc.sql("select moves from announced_sale where id = ?")
                                .param(release.value())
                                .query(Integer.class)
                                .single())
                .isOne();
        assertThat(email(notified, 2).subject()).endsWith("New time: Barolo");
    }

    @Test
    void an_announcement_is_seen_tested_and_sent_to_the_customers_of_its_group_who_agreed() {
        var agreed = users(1, true).getFirst();
        var didNotAgree = users(1, false).getFirst();
        var outsider = users(1, true).getFirst();
        jdbc.sql("update customer set groups = '{}' where id = ?").param(outsider.value()).update();
        var path = draft();

        var preview = call(GET, path + "/preview?language=KO", ADMIN, null, 200);
        http.get()
                .uri(path + "/email?language=EN")
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + ADMIN)
                .accept(MediaType.TEXT_HTML, MediaType.ALL)
                .exchange()
                .expectHeader()
                .valueMatches(
                        "Content-Security-Policy",
                        "sandbox allow-same-origin; .*frame-ancestors 'self'")
                .expectBody(String.class)
                .value(html -> assertThat(html).contains("Sixty bottles."));
        call(
                POST,
                path + "/tests",
                ADMIN,
                "{\"address\":\"%s@shop.test\",\"language\":\"EN\"}".formatted(group),
                202);
        sending.await().until(() -> SES.emailsTo(group + "@shop.test").size() == 1);
        assertThat(kindsTo(agreed)).isEmpty();
        call(PUT, path + "/sending", ADMIN, "{}", 200);
        var sent = awaitEnd(path, "SENT");
        call(PUT, path + "/sending", ADMIN, "{}", 200);

        assertThat(preview.path("subject").asString()).matches("\\(광고\\) \\[.*] The 2019");
        assertThat(List.of(sent.path("recipients").asInt(), sent.path("sent").asInt()))
                .containsOnly(1);
        assertThat(email(agreed, 1).body().at("/Content/Simple/Headers").toString())
                .contains(
                        "/api/marketing/unsubscribe?token=" + agreed, "List-Unsubscribe=One-Click");
        assertThat(kindsTo(didNotAgree)).isEmpty();
        assertThat(kindsTo(outsider)).isEmpty();
        call(PUT, path, ADMIN, draftJson(), 409);
        call(DELETE, path, ADMIN, null, 409);
    }

    @Test
    @Tag("nightly")
    void steps_that_are_taken_again_after_a_crash_write_no_second_email() {
        users(2_500, true);
        var path = draft();
        call(PUT, path + "/sending", ADMIN, "{}", 200);
        awaitProgress(path, "all_written");

        jdbc.sql(
                        "update announcement set written_until = null, all_written = false, due_at = now() where id = ?::uuid")
                .param(idIn(path))
                .update();
        awaitProgress(path, "all_written");
        call(DELETE, path + "/sending", ADMIN, null, 200);

        var stopped = awaitEnd(path, "STOPPED");
        assertThat(stopped.path("recipients").asInt()).isEqualTo(2_500);
        assertThat(stopped.path("sent").asInt()).isLessThan(2_500);
        assertThat(stopped.path("stopReason").asString()).isEqualTo("STAFF");
    }

    @Test
    void while_lookups_fail_the_emails_are_counted_and_the_next_step_is_a_second_away() {
        users(300, true);
        var path = draft();
        call(PUT, path + "/sending", ADMIN, "{}", 200);
        awaitProgress(path, "all_written");

        SERVICES.isDown = true;
        var outageAt = TestClock.now();
        jdbc.sql("update announcement set recipients = 0 where id = ?::uuid")
                .param(idIn(path))
                .update();
        awaitProgress(path, "recipients = 300");

        assertThat(TestClock.now()).isBefore(outageAt.plusSeconds(25));
        call(DELETE, path + "/sending", ADMIN, null, 200);
        awaitEnd(path, "STOPPED");
    }

    @Test
    void a_scheduled_announcement_is_not_sent_if_its_release_has_sold_out() {
        var customer = users(1, true).getFirst();
        var path = draft();
        call(
                PUT,
                path + "/sending",
                ADMIN,
                "{\"sendAt\":\"%s\"}".formatted(now.plus(Duration.ofHours(1))),
                200);

        store(now, null, true);
        TestClock.RUNNING.advance(Duration.ofHours(1));

        assertThat(awaitEnd(path, "STOPPED").path("stopReason").asString())
                .isEqualTo("NOTHING_TO_ANNOUNCE");
        assertThat(kindsTo(customer)).isEmpty();
    }

    @Test
    void waiting_emails_follow_a_change_of_the_wine_and_stop_when_the_release_is_cancelled() {
        users(900, true);
        var path = draft();
        call(PUT, path + "/sending", ADMIN, "{}", 200);
        awaitProgress(path, "all_written");

        SERVICES.wines.put(
                wine,
                new WineLookup(
                        wine, LocalizedText.of("Barolo Riserva", null), 90_000, 1, 750, true, 5));
        awaitProgress(path, "content::text like '%Riserva%'");
        assertThat(
                        jdbc.sql(
                                        "select count(*) from email where cause = ? and content::text like '%Riserva%'")
                                .param(idIn(path) + "/announcement")
                                .query(Long.class)
                                .single())
                .isPositive();
        store(now.plus(Duration.ofDays(1)), "Corked.");

        var stopped = awaitEnd(path, "STOPPED");
        assertThat(stopped.path("stopReason").asString()).isEqualTo("NOTHING_TO_ANNOUNCE");
        assertThat(stopped.path("sent").asInt()).isLessThan(900);
    }

    @Test
    void a_scheduled_announcement_waits_and_goes_to_those_who_agree_at_its_time() {
        var path = draft();
        var later = "{\"sendAt\":\"%s\"}".formatted(now.plus(Duration.ofHours(1)));

        assertThat(call(PUT, path + "/sending", ADMIN, later, 200).path("status").asString())
                .isEqualTo("SCHEDULED");
        assertThat(call(DELETE, path + "/sending", ADMIN, null, 200).path("status").asString())
                .isEqualTo("DRAFT");
        call(PUT, path + "/sending", ADMIN, later, 200);
        var newcomer = users(1, true).getFirst();
        assertThat(progress(path, "due_at = send_at")).isTrue();
        TestClock.RUNNING.advance(Duration.ofHours(1));

        assertThat(email(newcomer, 1).text()).contains("Sixty bottles.");
    }

    @Test
    void the_estimate_warns_if_the_last_email_would_be_sent_after_the_opening() {
        users(500, true);
        users(3, false);
        var estimate = draft() + "/estimate?sendAt=";
        var opening = now.plus(Duration.ofDays(1));

        var early = call(GET, estimate + opening.minusSeconds(10), ADMIN, null, 200);
        var late = call(GET, estimate + opening.minusSeconds(9), ADMIN, null, 200);

        assertThat(early)
                .isEqualTo(
                        JsonMapper.shared()
                                .readTree(
                                        """
                                        {"recipients":500,"skipped":3,"perSecond":50.0,"seconds":10,
                                         "lastAt":"%1$s","opensAt":"%1$s","late":false}
                                        """
                                                .formatted(opening)));
        assertThat(late.path("late").asBoolean()).isTrue();
    }

    @Test
    void what_cannot_be_announced_is_rejected() {
        var path = draft();
        var wines =
                "{\"subject\":{\"ko\":\"새 와인\"},\"message\":{\"ko\":\"%s\"},\"productIds\":[%s]}";
        var ids = "\"" + wine + "\"";

        call(POST, "/api/announcements", ADMIN, wines.formatted(" ", ids), 400);
        var both = wines.formatted("좋습니다", ids).replace("]}", "],\"saleId\":" + ids + "}");
        call(POST, "/api/announcements", ADMIN, both, 400);
        call(
                PUT,
                path + "/sending",
                ADMIN,
                "{\"sendAt\":\"%s\"}".formatted(now.plus(Duration.ofDays(9))),
                400);
        call(PUT, path, ADMIN, wines.formatted("좋습니다", ids), 200);
        SERVICES.wines.put(
                wine,
                new WineLookup(wine, LocalizedText.of("Barolo", null), 90_000, 1, 750, false, 0));
        call(PUT, path + "/sending", ADMIN, "{}", 409);
        SERVICES.wines.put(
                wine,
                new WineLookup(wine, LocalizedText.of("Barolo", null), 90_000, 1, 750, true, 0));
        call(PUT, path + "/sending", ADMIN, "{}", 409);
        SERVICES.isDown = true;
        call(PUT, path + "/sending", ADMIN, "{}", 503);

        assertThat(
                        call(GET, "/api/announcements", ADMIN, null, 200)
                                .at("/content/0/status")
                                .asString())
                .isEqualTo("DRAFT");
        call(DELETE, path, ADMIN, null, 204);
        call(GET, path, ADMIN, null, 404);
    }

    @Test
    void the_list_of_announcements_goes_on_after_a_given_one() {
        var first = idIn(draft());
        var second = idIn(draft());

        var page = call(GET, "/api/announcements?size=1&after=" + second, ADMIN, null, 200);

        assertThat(page.findValuesAsString("id")).containsExactly(first);
    }

    @Test
    void the_texts_of_a_draft_are_in_the_languages_of_the_shop_and_not_too_long() {
        var path = draft();
        var json =
                "{\"subject\":{\"ko\":\"새 와인\",%s},\"message\":{\"ko\":\"좋습니다\"},\"productIds\":[\"%s\"]}";

        call(PUT, path, ADMIN, json.formatted("\"xx\":\"New\"", wine), 400);
        call(PUT, path, ADMIN, json.formatted("\"en\":\"" + "x".repeat(101) + "\"", wine), 400);
        call(GET, path + "/preview?language=XX", ADMIN, null, 400);
        var saved = call(PUT, path, ADMIN, json.formatted("\"en\":null", wine), 200);

        assertThat(saved.path("subject")).hasToString("{\"ko\":\"새 와인\"}");
        assertThat(
                        call(GET, path + "/preview?language=EN", ADMIN, null, 200)
                                .path("subject")
                                .asString())
                .endsWith("새 와인");
    }

    private void assertPeak(
            PeakLoadGauges gauges, MeterRegistry meters, double releases, double customers) {
        peakForecast.forecast();
        gauges.count();
        assertThat(meters.get("winemall.peak.releases").gauge().value()).isEqualTo(releases);
        assertThat(meters.get("winemall.peak.customers").gauge().value()).isEqualTo(customers);
    }

    private void opensIn(Duration time) {
        store(now.plus(time), null);
    }

    private void store(Instant opening, @Nullable String cancellation) {
        store(opening, cancellation, false);
    }

    private void store(Instant opening, @Nullable String cancellation, boolean soldOut) {
        SERVICES.sales.put(
                release,
                new SaleLookup(
                        release,
                        true,
                        "Noon",
                        items,
                        null,
                        List.of(new SaleLookup.Opening(null, null, opening, false)),
                        opening.plus(Duration.ofHours(6)),
                        Duration.ofSeconds(1),
                        null,
                        false,
                        cancellation != null,
                        soldOut,
                        cancellation,
                        null));
    }

    private CustomerId customer() {
        return users(1, false).getFirst();
    }

    /// Adds customers to this test's group. A customer's id is also their token to unsubscribe.
    private List<CustomerId> users(int count, boolean agreed) {
        return jdbc.sql(
                        """
                        insert into customer (id, version, email, name, locale, deleted, groups,
                                              marketing_consent_at, unsubscribe_token)
                        select id, 1, id || '@example.com', 'Jane', 'en', false, array[:group::uuid],
                               case when :agreed then now() end, case when :agreed then id end
                        from (select gen_random_uuid() as id from generate_series(1, :count)) as made
                        returning id
                        """)
                .param("group", group)
                .param("agreed", agreed)
                .param("count", count)
                .query((row, _) -> new CustomerId(row.getObject("id", UUID.class)))
                .list();
    }

    private String reminder() {
        return "/api/sales/" + release + "/reminder";
    }

    private void requestReminder(CustomerId customer) {
        call(PUT, reminder(), TestTokens.customer(customer), null, 204);
    }

    private void subscribe(CustomerId customer) {
        call(
                PUT,
                "/api/products/" + wine + "/restock-subscription",
                TestTokens.customer(customer),
                null,
                204);
    }

    /// @return its path
    private String draft() {
        return "/api/announcements/"
                + call(POST, "/api/announcements", ADMIN, draftJson(), 201).path("id").asString();
    }

    private String draftJson() {
        return """
        {"subject":{"en":"[광고] The 2019"},"message":{"en":"Sixty bottles."},
         "saleId":"%s","groupId":"%s"}
        """
                .formatted(release, group);
    }

    private static String idIn(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /// @param condition in SQL, about the announcement's row
    private boolean progress(String path, String condition) {
        return jdbc.sql(
                        "select coalesce("
                                + condition
                                + ", false) from announcement where id = ?::uuid")
                .param(idIn(path))
                .query(Boolean.class)
                .single();
    }

    /// Advances the clock while it waits, because the steps of an announcement are a second apart.
    private void awaitProgress(String path, String condition) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    TestClock.RUNNING.advance(Duration.ofSeconds(1));
                    return progress(path, condition);
                });
    }

    private JsonNode awaitEnd(String path, String status) {
        awaitProgress(path, "due_at is null");
        var announcement = call(GET, path, ADMIN, null, 200);
        assertThat(announcement.path("status").asString()).isEqualTo(status);
        return announcement;
    }

    private List<String> kindsTo(CustomerId customer) {
        return jdbc.sql("select kind from email where customer_id = ?")
                .param(customer.value())
                .query(String.class)
                .list();
    }

    /// Waits until the provider has exactly this many emails to the customer, and returns the last.
    private SesServer.Request email(CustomerId customer, int number) {
        return sending.await()
                .until(() -> SES.emailsTo(customer + "@example.com"), it -> it.size() == number)
                .getLast();
    }

    private JsonNode call(
            HttpMethod method, String path, String token, @Nullable String json, int status) {
        var request =
                http.method(method).uri(path).header(HttpHeaders.AUTHORIZATION, "Bearer " + token);
        var response =
                (json == null
                                ? request
                                : request.contentType(MediaType.APPLICATION_JSON).body(json))
                        .exchange()
                        .expectStatus()
                        .isEqualTo(status)
                        .expectBody(String.class)
                        .returnResult()
                        .getResponseBody();
        return JsonMapper.shared().readTree(Objects.requireNonNullElse(response, "{}"));
    }
}
