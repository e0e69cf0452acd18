package com.winemall.notification.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.InvoiceKind;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.staff.AdministratorNoticeJob;
import com.winemall.notification.webhook.Attempt.Result;
import com.winemall.notification.webhook.WebhookDelivery.Status;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.clients.api.product.StockLookupApi.WineStock;
import com.winemall.starter.jobs.GaugePoller;
import com.winemall.starter.messaging.Received;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Paging;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import tools.jackson.databind.json.JsonMapper;

@NeedsBackends
class WebhooksIT {

    private static final String OLD_KEY = "an-old-key-that-is-long-enough-for-a-test";
    private static final String NEW_KEY = "a-new-key-that-is-long-enough-for-a-test";
    private static final List<String> LOOPBACK = List.of("127.0.0.0/8");

    private final EmailDatabase database = EmailDatabase.empty();
    private final TestClock clock = new TestClock(Instant.parse("2026-03-05T05:00:00Z"));
    private final Receiver receiver = new Receiver();
    private final Secret secret = WebhookSecrets.create();
    private final WebhookEndpointRepository endpoints = endpointsWith(OLD_KEY);
    private final WebhookDeliveryRepository deliveries =
            new WebhookDeliveryRepository(database.jdbc, JsonMapper.shared(), clock);
    private final OrderWebhookPublisher orders = new OrderWebhookPublisher(endpoints, deliveries);
    private final WebhookClient client = new WebhookClient(new WebhookSettings(LOOPBACK, false));
    private final WebhookDeliveryJob webhookDeliveryJob =
            new WebhookDeliveryJob(
                    endpoints,
                    deliveries,
                    client,
                    new AdministratorNoticeJob(
                            null, database.emails, database.transaction, database.jdbc),
                    database.transaction,
                    clock);
    private final SnapshotJob snapshots =
            new SnapshotJob(
                    null,
                    deliveries,
                    database.jdbc,
                    database.transaction,
                    JsonMapper.shared(),
                    UUID::randomUUID,
                    clock);

    WebhooksIT() throws IOException {
        database.jdbc
                .sql(
                        "truncate webhook_endpoint, webhook_delivery, administrator_notice, database_data_loss")
                .update();
        webhookDeliveryJob.start();
    }

    @AfterEach
    void close() {
        receiver.close();
        webhookDeliveryJob.stop();
        client.close();
    }

    @Test
    void a_message_that_arrives_twice_is_sent_once_and_only_to_its_subscribers() {
        add("/", WebhookTopic.ORDERS);
        add("/", WebhookTopic.REFUNDS);
        var poll = collected(1);

        orders.storeEvents(poll);
        send();
        orders.storeEvents(poll);
        send();

        assertThat(receiver.calls)
                .singleElement()
                .matches(it -> it.isSignedWith(secret.value(), clock));
        assertThat(secret.value()).matches("whsec_[A-Za-z0-9+/]{64}");
    }

    @Test
    void after_a_data_loss_an_endpoint_gets_nothing_until_it_is_confirmed_and_misses_nothing() {
        var confirmed = add("/", WebhookTopic.ORDERS);
        var revived = add("/", WebhookTopic.ORDERS);
        var suspensions =
                new WebhookSuspensionJob(
                        endpoints,
                        new AdministratorNoticeJob(
                                null, database.emails, database.transaction, database.jdbc),
                        database.transaction,
                        clock);
        database.jdbc.sql("select record_data_loss()").query().singleRow();

        orders.storeEvents(collected(1));
        send();
        suspensions.report();
        clock.advance(Duration.ofSeconds(1));
        suspensions.report();

        assertThat(receiver.calls).isEmpty();
        assertThat(endpoints.all())
                .hasSize(2)
                .allMatch(it -> it.suspended() && it.needsAttention());
        assertThat(notices()).containsExactly("SECURITY_NOTICE");

        var rotated = WebhookSecrets.create();
        endpoints.replaceSecret(confirmed, rotated);
        endpoints.confirm(confirmed);
        send();

        assertThat(receiver.calls)
                .singleElement()
                .matches(it ->
                        it.isSignedWith(rotated.value(), clock)
                                && !it.isSignedWith(secret.value(), clock));
        assertThat(count(revived, Status.PENDING)).isOne();
    }

    @Test
    void a_credit_note_is_sent_once_with_the_invoice_that_it_corrects() {
        var subscriber = add("/", WebhookTopic.INVOICES);
        var other = add("/", WebhookTopic.REFUNDS);
        var order = new OrderId(UuidCreator.getTimeOrderedEpoch());
        var note =
                new InvoiceIssued(
                        UUID.randomUUID(),
                        "2026-8",
                        InvoiceKind.CREDIT_NOTE,
                        order,
                        new CustomerId(UUID.randomUUID()),
                        4_500,
                        "2026-7",
                        clock.instant());
        var invoices = new InvoiceWebhookPublisher(deliveries);

        invoices.store(List.of(note));
        invoices.store(List.of(note));

        assertThat(count(other, null)).isZero();
        assertThat(deliveries.due(subscriber, 9))
                .extracting(it -> JsonMapper.shared().readTree(it.body()))
                .containsExactly(
                        JsonMapper.shared()
                                .readTree(
                                        """
                                        {"type":"invoice.issued","timestamp":"2026-03-05T05:00:00Z",
                                         "data":{"invoiceId":"%s","number":"2026-8","kind":"CREDIT_NOTE",
                                                 "orderId":"%s","orderNumber":"%s","amount":4500,
                                                 "corrects":"2026-7"}}
                                        """
                                                .formatted(
                                                        note.invoiceId(), order, order.number())));
    }

    @Test
    void an_endpoint_is_not_notified_of_what_happened_before_it_was_added() {
        var poll = collected(1);
        clock.advance(Duration.ofSeconds(1));
        var id = add("/", WebhookTopic.ORDERS);

        orders.storeEvents(poll);

        assertThat(count(id, null)).isZero();
    }

    @Test
    void an_endpoint_that_is_down_gets_few_requests_and_all_events_days_later() {
        var id = add("/", WebhookTopic.ORDERS);
        orders.storeEvents(collected(60));
        receiver.status = 503;
        for (int second = 0; second < 50; second++) {
            send();
            clock.advance(Duration.ofSeconds(1));
        }
        assertThat(receiver.calls).hasSize(4);
        assertThat(failingEndpoints()).isOne();

        receiver.calls.clear();
        receiver.status = 204;
        age(Duration.ofDays(4));
        send();

        assertThat(receiver.calls)
                .hasSize(60)
                .allMatch(it -> it.isSignedWith(secret.value(), clock));
        assertThat(count(id, Status.DELIVERED)).isEqualTo(60);
        assertThat(failingEndpoints()).isZero();
    }

    @Test
    void a_rejected_event_holds_up_no_other_and_can_be_sent_again_after_it_has_failed() {
        var id = add("/", WebhookTopic.ORDERS);
        var poll = collected(2);
        orders.storeEvents(poll);
        receiver.status = 400;
        send();
        receiver.status = 204;
        send();
        age(WebhookDeliveryRepository.RETRY_PERIOD.plusSeconds(1));
        assertThat(count(id, Status.DELIVERED)).isOne();
        assertThat(count(id, Status.FAILED)).isOne();

        deliveries.resendMissing(id);
        send();
        assertThat(receiver.calls).hasSize(3);
        assertThat(receiver.calls.getLast().id()).isEqualTo(receiver.calls.getFirst().id());

        age(WebhookDeliveryRepository.RETENTION.plusSeconds(1));
        orders.storeEvents(poll);
        assertThat(count(id, null)).isZero();
    }

    @Test
    void slow_endpoints_delay_no_other_endpoint() {
        for (int i = 1; i < WebhookEndpointRepository.MAX; i++) {
            add("/slow", WebhookTopic.ORDERS);
        }
        var fast = add("/", WebhookTopic.ORDERS);
        orders.storeEvents(collected(3));

        database.transaction.execute(
                _ -> webhookDeliveryJob.handleDue(webhookDeliveryJob.batchMax()));

        await().until(() -> count(fast, Status.DELIVERED) == 3);
        assertThat(endpoints.all())
                .filteredOn(it -> !it.id().equals(fast))
                .hasSize(WebhookEndpointRepository.MAX - 1)
                .allMatch(it -> it.lastResult() == null);
        assertThat(lease(endpoints)).isEmpty();
    }

    @Test
    void a_shop_has_at_most_ten_endpoints() {
        for (int i = 0; i < 11; i++) {
            add("/", WebhookTopic.ORDERS);
        }

        assertThat(endpoints.all()).hasSize(10);
    }

    @Test
    void the_status_410_turns_an_endpoint_off() {
        deliveries.storeTest(add("/", WebhookTopic.ORDERS), UUID.randomUUID());
        receiver.status = 410;

        send();

        assertThat(endpoints.all().getFirst().active()).isFalse();
        assertThat(endpoints.all().getFirst().needsAttention()).isTrue();
        assertThat(notices()).containsExactly("WEBHOOK_FAILING Books true");
    }

    @Test
    void an_endpoint_that_staff_have_turned_off_needs_no_attention() {
        var id = add("/", WebhookTopic.ORDERS);
        deliveries.storeTest(id, UUID.randomUUID());
        receiver.status = 410;
        send();

        endpoints.change(
                id, new WebhookForm("Books", receiver.url(), List.of(WebhookTopic.ORDERS), false));

        assertThat(endpoints.all().getFirst().needsAttention()).isFalse();
    }

    @Test
    void an_outage_of_hours_is_reported_once_and_needs_attention_until_it_ends() {
        deliveries.storeTest(add("/", WebhookTopic.ORDERS), UUID.randomUUID());
        receiver.status = 503;
        send();
        clock.advance(WebhookEndpointRepository.REPORTED_AFTER.dividedBy(2));
        send();
        assertThat(notices()).isEmpty();
        assertThat(endpoints.all().getFirst().needsAttention()).isFalse();

        clock.advance(WebhookEndpointRepository.REPORTED_AFTER.dividedBy(2));
        send();

        assertThat(notices()).containsExactly("WEBHOOK_FAILING Books false");
        assertThat(endpoints.all().getFirst().needsAttention()).isTrue();
        database.jdbc.sql("truncate administrator_notice").update();
        for (int status : List.of(503, 204)) {
            clock.advance(Duration.ofDays(2));
            receiver.status = status;
            send();
        }
        assertThat(notices()).isEmpty();
        assertThat(endpoints.all().getFirst().needsAttention()).isFalse();
    }

    @Test
    void a_deleted_account_is_sent_once_and_only_to_its_subscribers() {
        var other = add("/", WebhookTopic.ORDERS);
        add("/", WebhookTopic.CUSTOMERS);
        var deletion = new CustomerDeleted(new CustomerId(UUID.randomUUID()), 3, clock.instant());

        new CustomerWebhookPublisher(deliveries).store(List.of(deletion, deletion));
        send();

        assertThat(count(other, null)).isZero();
        assertThat(receiver.calls)
                .map(Receiver.Call::body)
                .singleElement()
                .asString()
                .contains("customer.deleted", "{\"customerId\":\"" + deletion.customerId() + "\"}");
    }

    @Test
    void both_secrets_sign_for_a_day() {
        var id = add("/", WebhookTopic.ORDERS);
        var next = WebhookSecrets.create();
        endpoints.replaceSecret(id, next);

        for (boolean signsWithOld : List.of(true, false)) {
            deliveries.storeTest(id, UUID.randomUUID());
            send();
            assertThat(receiver.calls.getLast().isSignedWith(next.value(), clock)).isTrue();
            assertThat(receiver.calls.getLast().isSignedWith(secret.value(), clock))
                    .isEqualTo(signsWithOld);
            clock.advance(WebhookEndpointRepository.OVERLAP);
        }
    }

    @Test
    void a_secret_is_encrypted_and_follows_a_new_service_key() {
        deliveries.storeTest(add("/", WebhookTopic.ORDERS), UUID.randomUUID());
        assertThat(lease(endpointsWith(NEW_KEY)).getFirst().secrets()).isEmpty();

        endpointsWith(NEW_KEY + "," + OLD_KEY).sealWithFirstKey();
        clock.advance(Duration.ofMinutes(1));

        assertThat(lease(endpointsWith(NEW_KEY)).getFirst().secrets()).containsExactly(secret);
    }

    @Test
    void private_addresses_and_redirects_need_the_consent_of_the_operator() {
        try (var strict = new WebhookClient(new WebhookSettings(List.of(), false));
                var elsewhere =
                        new WebhookClient(new WebhookSettings(List.of("10.1.0.0/16"), false));
                var following = new WebhookClient(new WebhookSettings(LOOPBACK, true))) {
            assertThat(
                            List.of(
                                    "https://example.com/in",
                                    "http://example.com",
                                    "https://127.0.0.1",
                                    "https://10.0.0.1",
                                    "https://100.64.0.1",
                                    "https://169.254.0.1",
                                    "https://0.0.0.0",
                                    "https://[::1]",
                                    "https://[fd00::1]",
                                    "no url"))
                    .filteredOn(strict::allows)
                    .containsExactly("https://example.com/in");
            assertThat(elsewhere.allows(receiver.url())).isTrue();
            assertThat(post(elsewhere, "/", 10_000)).isEqualTo(Result.ADDRESS_NOT_ALLOWED);
            assertThat(post(client, "/moved", 10_000)).isEqualTo(Result.REDIRECTED);
            assertThat(receiver.calls).isEmpty();
            assertThat(post(following, "/moved", 10_000)).isEqualTo(Result.ACCEPTED);
        }
    }

    @Test
    void a_call_that_times_out_releases_its_connection() {
        for (int i = 0; i <= WebhookEndpointRepository.MAX; i++) {
            assertThat(post(client, "/slow", 30)).isEqualTo(Result.TIMED_OUT);
        }

        assertThat(post(client, "/", 10_000)).isEqualTo(Result.ACCEPTED);
    }

    @Test
    void stock_is_read_only_for_a_subscriber_and_its_changes_are_merged() {
        var wine = UUID.randomUUID();
        var other = new WineStock(UUID.randomUUID(), null, 5, 5);
        assertThat(dueSnapshots()).isEmpty();
        var id = add("/", WebhookTopic.STOCK);

        for (int available : List.of(200, 3, 3)) {
            snapshots.compare(
                    dueSnapshots().getFirst(),
                    WebhookType.STOCK_CHANGED,
                    List.of(other, new WineStock(wine, "A-1", 200, available)));
            assertThat(dueSnapshots()).isEmpty();
            clock.advance(SnapshotJob.PERIOD);
        }
        send();
        assertThat(receiver.calls)
                .map(Receiver.Call::body)
                .singleElement()
                .asString()
                .contains("stock.changed", "A-1", "\"available\":3");

        endpoints.delete(id);
        assertThat(dueSnapshots()).isEmpty();
        add("/", WebhookTopic.STOCK);
        assertThat(dueSnapshots().getFirst().states()).isNull();
    }

    private List<String> notices() {
        return database.jdbc
                .sql(
                        "select concat_ws(' ', kind, content ->> 'integration', content ->> 'turnedOff') from administrator_notice")
                .query(String.class)
                .list();
    }

    private List<SnapshotJob.Snapshot> dueSnapshots() {
        return snapshots.lease(clock.instant(), snapshots.leaseEnd(), 2);
    }

    private Result post(WebhookClient with, String path, int timeoutMillis) {
        return with.post(
                        URI.create(receiver.url() + path),
                        Map.of(),
                        new byte[0],
                        Duration.ofMillis(timeoutMillis))
                .result();
    }

    private WebhookEndpointRepository endpointsWith(String keys) {
        return new WebhookEndpointRepository(
                database.jdbc,
                new ServiceKeys(new MockEnvironment().withProperty(ServiceKeys.PROPERTY, keys)),
                clock);
    }

    private UUID add(String path, WebhookTopic topic) {
        var id = UUID.randomUUID();
        var form = new WebhookForm("Books", receiver.url() + path, List.of(topic), true);
        database.transaction.execute(_ -> endpoints.add(id, form, secret));
        return id;
    }

    private List<Received<OrderEvent>> collected(int count) {
        return Stream.generate(() ->
                        new OrderEvent.OrderCollected(
                                new OrderId(UuidCreator.getTimeOrderedEpoch()),
                                5,
                                new CustomerId(UUID.randomUUID()),
                                clock.instant()))
                .limit(count)
                .map(it -> new Received<OrderEvent>(it.key(), it, clock.instant(), null))
                .toList();
    }

    private List<WebhookEndpointRepository.LeasedEndpoint> lease(WebhookEndpointRepository from) {
        return from.lease(
                clock.instant(), webhookDeliveryJob.leaseEnd(), WebhookEndpointRepository.MAX);
    }

    private void send() {
        lease(endpoints).forEach(webhookDeliveryJob::call);
    }

    private void age(Duration by) {
        clock.advance(by);
        deliveries
                .retentionPolicies()
                .forEach(it ->
                        it.removal()
                                .remove(database.jdbc, clock.instant().minus(it.retention()), 100));
    }

    private long count(UUID endpoint, Status status) {
        return deliveries.page(endpoint, status, new Paging(0, 20, null)).page().totalElements();
    }

    private double failingEndpoints() {
        var meters = new SimpleMeterRegistry();
        var gauges = new GaugePoller(meters);
        var tasks = new ScheduledTaskRegistrar();
        new WebhookGauges(database.jdbc, gauges, meters);
        gauges.configureTasks(tasks);
        tasks.getFixedDelayTaskList().forEach(task -> task.getRunnable().run());
        return meters.get("winemall.webhook.endpoints.failing").gauge().value();
    }
}
