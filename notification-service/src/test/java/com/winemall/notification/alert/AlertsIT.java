package com.winemall.notification.alert;

import static com.winemall.notification.ExternalServices.SERVICES;
import static com.winemall.notification.ExternalServices.SES;
import static com.winemall.notification.ExternalServices.SHOP_URL;
import static com.winemall.notification.ExternalServices.USERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.notification.NotificationTest;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.sending.EmailSending;
import com.winemall.notification.staff.AdministratorNoticeJob;
import com.winemall.settings.http.GatewayErrorsReport;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.monitoring.AlertApi.ActiveAlerts;
import com.winemall.starter.monitoring.AlertRule;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;

@NotificationTest
class AlertsIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final AlertJob job;
    private final EmailSending sending;
    private final ApplicationContext context;
    private final CustomerId administrator = SomeEmails.newCustomer();
    private final String address = administrator + "@example.com";

    AlertsIT(
            @LocalServerPort int port,
            JdbcClient jdbc,
            AlertJob job,
            EmailSending sending,
            ApplicationContext context) {
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.jdbc = jdbc;
        this.job = job;
        this.sending = sending;
        this.context = context;
    }

    @BeforeEach
    void register_an_administrator_of_a_healthy_shop() {
        await().until(() -> count("administrator_notice") == 0);
        var confirmed = new AccountState(List.of(), false, false, null);
        USERS.send(
                new CustomerRegistered(
                        administrator, 1, address, "Jane", "en", TestClock.now(), confirmed));
        await().until(() -> count("customer where id = '" + administrator + "'") == 1);
        SERVICES.administrators = List.of(administrator);
        evaluateAfter(MINUTE);
    }

    @AfterEach
    void reset() {
        report();
        SERVICES.otherAlerts = new ActiveAlerts(List.of());
        SERVICES.administrators = List.of();
        jdbc.sql("delete from alert").update();
    }

    @Test
    void administrators_get_one_email_when_an_alert_begins_and_one_when_it_ends() {
        var replica = newInstance();
        report("SagasStuck", "OfANewerVersion");
        SERVICES.otherAlerts = new ActiveAlerts(List.of("SagasStuck"));
        job.evaluate();
        evaluateAfter(MINUTE);
        assertThat(job.status().alerts()).isEmpty();

        TestClock.RUNNING.advance(MINUTE);
        IntStream.range(0, 4).parallel().forEach(i -> (i % 2 == 0 ? job : replica).evaluate());
        newInstance().evaluate();
        assertThat(awaitSubjects(1)).containsExactly("[Test Cellar] Alert: Orders are stuck");
        assertThat(SES.emailsTo(address).getFirst().text())
                .contains("SagasStuck", "order-service", SHOP_URL + "/console/system");
        assertUptime(503);

        report();
        evaluateAfter(MINUTE);
        SERVICES.otherAlerts = new ActiveAlerts(List.of());
        job.evaluate();
        assertThat(firing()).containsExactly("SagasStuck");

        evaluateAfter(MINUTE);
        replica.evaluate();
        assertThat(awaitSubjects(2).getLast())
                .isEqualTo("[Test Cellar] Resolved: Orders are stuck");
        assertThat(count("administrator_notice")).isZero();
        assertThat(count("email where customer_id = '" + administrator + "'")).isEqualTo(2);
        assertUptime(200);
    }

    @Test
    void an_interrupted_condition_starts_its_pending_time_again() {
        report("RedisUnavailable");
        job.evaluate();
        report();
        job.evaluate();

        report("RedisUnavailable");
        evaluateAfter(MINUTE);

        assertThat(firing()).isEmpty();
    }

    @Test
    void gateway_errors_fire_after_two_minutes_of_reports_and_end_with_them() {
        http.post().uri(GatewayErrorsReport.PATH).exchange().expectStatus().isUnauthorized();
        reportGatewayErrors(4);
        assertThat(firing()).isEmpty();

        reportGatewayErrors(1);
        assertThat(awaitSubjects(1))
                .containsExactly(
                        "[Test Cellar] Alert: Requests to the shop are failing with server errors");
        assertUptime(503);

        evaluateAfter(MINUTE);
        assertThat(awaitSubjects(2).getLast()).contains("Resolved");
    }

    @Test
    void gateway_errors_before_and_after_a_downtime_do_not_add_up() {
        reportGatewayErrors(1);
        TestClock.RUNNING.advance(Duration.ofMinutes(5));
        reportGatewayErrors(1);

        assertThat(firing()).isEmpty();
    }

    @Test
    void a_silent_service_is_down_and_its_alerts_keep_firing() {
        report("BackupStale");
        job.evaluate();

        SERVICES.orderServiceAlerts = null;
        evaluateAfter(MINUTE);
        assertThat(firing()).containsExactly("BackupStale");
        evaluateAfter(MINUTE);

        assertThat(firing()).containsExactly("BackupStale", "ServiceDown");
        assertThat(awaitSubjects(2))
                .containsExactlyInAnyOrder(
                        "[Test Cellar] Alert: Backups are out of date",
                        "[Test Cellar] Alert: A service is not responding");
    }

    @Test
    void a_service_has_ten_minutes_to_start() {
        SERVICES.orderServiceAlerts = null;
        var restarted = newInstance();
        for (var minutes : List.of(0, 9, 1)) {
            TestClock.RUNNING.advance(Duration.ofMinutes(minutes));
            restarted.evaluate();
            assertThat(restarted.status().alerts()).isEmpty();
        }

        TestClock.RUNNING.advance(MINUTE);
        restarted.evaluate();

        assertThat(awaitSubjects(1))
                .containsExactly("[Test Cellar] Alert: A service is not responding");
    }

    @Test
    void
            dead_letters_are_emailed_and_listed_but_only_a_stopped_evaluation_fails_the_uptime_check() {
        fireDeadLetters();

        assertUptime(200);
        http.get().uri("/api/alerts").exchange().expectStatus().isUnauthorized();
        http.get()
                .uri("/api/alerts")
                .header("Authorization", "Bearer " + TestTokens.admin(administrator))
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(String.class)
                .value(body ->
                        assertThat(body)
                                .contains("DeadLettersWaiting", "could not be processed", "since"));

        TestClock.RUNNING.advance(Duration.ofMinutes(3));
        assertUptime(503);
    }

    @Test
    void an_email_that_cannot_be_delivered_for_ten_minutes_fails_the_uptime_check() {
        fireDeadLetters();
        TestClock.RUNNING.advance(Duration.ofMinutes(11));
        var update = "update email set %s where customer_id = '" + administrator + "'";
        var now = "'" + TestClock.now() + "'::timestamptz";

        jdbc.sql(
                        update.formatted(
                                "status = 'PENDING', due_at = %1$s + interval '2 min', first_due_at = %1$s - interval '10 min'"
                                        .formatted(now)))
                .update();
        jdbc.sql(
                        "update email set sent_at = least(sent_at, %s - interval '11 min') where status = 'SENT'"
                                .formatted(now))
                .update();
        job.evaluate();
        assertThat(job.status().emailFailing()).isTrue();
        assertUptime(503);

        jdbc.sql(update.formatted("status = 'SENT', sent_at = " + now)).update();
        job.evaluate();
        assertUptime(200);
    }

    @Test
    void each_rule_has_a_summary() {
        assertThat(AlertRule.ALL)
                .allSatisfy(rule ->
                        assertThat(FiringAlert.of(rule, List.of(), TestClock.now()).summary())
                                .isNotNull());
    }

    private void fireDeadLetters() {
        report("DeadLettersWaiting");
        job.evaluate();
        evaluateAfter(MINUTE);
        assertThat(awaitSubjects(1))
                .containsExactly("[Test Cellar] Alert: Some messages could not be processed");
        await().until(() ->
                count("email where status = 'SENT' and customer_id = '" + administrator + "'")
                        == 1);
        job.evaluate();
    }

    private AlertJob newInstance() {
        return new AlertJob(
                context.getBean(ServiceClientFactory.class),
                context.getBean(AlertRepository.class),
                context.getBean(AdministratorNoticeJob.class),
                context.getBean(EmailQueryRepository.class),
                new AlertJob.Settings(true),
                context.getBean(TransactionOperations.class),
                TestClock.RUNNING);
    }

    private static void report(String... names) {
        SERVICES.orderServiceAlerts = new ActiveAlerts(List.of(names));
    }

    private void reportGatewayErrors(int halfMinutes) {
        for (int i = 0; i < halfMinutes; i++) {
            TestClock.RUNNING.advance(Duration.ofSeconds(30));
            http.post()
                    .uri(GatewayErrorsReport.PATH)
                    .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                    .exchange()
                    .expectStatus()
                    .isNoContent();
            job.evaluate();
        }
    }

    private void evaluateAfter(Duration duration) {
        TestClock.RUNNING.advance(duration);
        job.evaluate();
    }

    private List<String> firing() {
        return job.status().alerts().stream().map(FiringAlert::name).toList();
    }

    private void assertUptime(int status) {
        http.get()
                .uri("/api/uptime")
                .exchange()
                .expectStatus()
                .isEqualTo(status)
                .expectBody(String.class)
                .value(body -> assertThat(body).doesNotContain("order-service", "Stuck"));
    }

    private List<String> awaitSubjects(int count) {
        var notices = context.getBean(AdministratorNoticeJob.class);
        notices.handleDue(notices.batchMax());
        return sending.await()
                .until(
                        () -> SES.emailsTo(address).stream().map(it -> it.subject()).toList(),
                        subjects -> subjects.size() == count);
    }

    private int count(String rows) {
        return jdbc.sql("select count(*) from " + rows).query(Integer.class).single();
    }
}
