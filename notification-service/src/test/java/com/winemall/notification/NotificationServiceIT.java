package com.winemall.notification;

import static com.winemall.notification.ExternalServices.COUPONS;
import static com.winemall.notification.ExternalServices.LINKS;
import static com.winemall.notification.ExternalServices.NOTICES;
import static com.winemall.notification.ExternalServices.ORDERS;
import static com.winemall.notification.ExternalServices.OUTCOMES;
import static com.winemall.notification.ExternalServices.SES;
import static com.winemall.notification.ExternalServices.USERS;
import static com.winemall.test.TestTokens.admin;
import static com.winemall.test.TestTokens.customer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.coupon.CouponEvent.CouponAssigned;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlistLeft;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlisted;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.InvoiceKind;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentMethodChosen;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.order.SaleNotice.SaleCancelled;
import com.winemall.contracts.order.SaleNotice.WaitlistClosed;
import com.winemall.contracts.order.WaitlistJoined;
import com.winemall.contracts.order.WaitlistJoined.Position;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockAdjusted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.product.ProductEvent.StockDepleted;
import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.Contact;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.LinkRequest.EmailConfirmationRequested;
import com.winemall.contracts.user.MarketingDecision;
import com.winemall.contracts.user.UserEvent.CustomerBecameVip;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.notification.content.AccountEmail;
import com.winemall.notification.customer.ConsentRenewalJob;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailPriority;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.provider.ses.SesServer;
import com.winemall.notification.provider.ses.SesServer.Response;
import com.winemall.notification.sending.EmailSending;
import com.winemall.notification.sending.InMemoryPaymentDueClient;
import com.winemall.notification.webhook.Receiver;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi.PaymentDue;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi.State;
import com.winemall.starter.secret.LinkTokenCipher;
import com.winemall.starter.secret.Secret;
import com.winemall.test.StoredText;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import com.winemall.test.kafka.BadRecords;
import com.winemall.test.kafka.OtherVersions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.StatusAssertions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@NotificationTest
class NotificationServiceIT {

    private static final AccountState CONFIRMED = new AccountState(List.of(), false, false, null);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final LinkTokenCipher LINK_TOKENS =
            new LinkTokenCipher(
                    new ServiceKeys(
                            new MockEnvironment()
                                    .withProperty(ServiceKeys.PROPERTY, TestTokens.SERVICE_KEY)));
    private static final String SEALED = LINK_TOKENS.seal(new Secret("one-time"));

    /// Five past two in the afternoon in Seoul.
    private static final Instant DUE = Instant.parse("2026-03-05T05:05:37Z");

    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final EmailSending sending;
    private final Environment service;

    /// Each test has a customer of its own, whom nothing else is sent to.
    private final CustomerId customer = new CustomerId(UuidCreator.getTimeOrderedEpoch());

    private final String address = customer + "@example.com";
    private final OrderId order = newOrder();
    private final String admin = admin(customer);

    NotificationServiceIT(
            @LocalServerPort int port, JdbcClient jdbc, Environment service, EmailSending sending) {
        this.sending = sending;
        this.jdbc = jdbc;
        this.service = service;
        http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    /// Older and newer versions of the other services run at the same time during an update.
    @Test
    void messages_of_other_versions_are_handled() {
        assertThat(sendOtherVersions(Topics.USER_EVENTS, "customer")).isEmpty();
        assertThat(sendOtherVersions(Topics.ORDER_OUTCOMES, "email")).isEmpty();
        assertThat(sendOtherVersions(Topics.ORDER_EVENTS, "orders")).isEmpty();
        assertThat(sendOtherVersions(Topics.PRODUCT_EVENTS, "restock")).isEmpty();
        assertThat(sendOtherVersions(Topics.PRODUCT_EVENTS, "staff")).isEmpty();
        assertThat(sendOtherVersions(Topics.COUPON_EVENTS, "coupons")).isEmpty();
    }

    private static List<String> sendOtherVersions(Topic<?> topic, String consumer) {
        return OtherVersions.send(topic, "notification-service." + consumer, (_, _) -> {});
    }

    /// Two instances of order-service can send the events of one order in the wrong order.
    @Test
    void a_payment_is_confirmed_even_if_the_handover_was_reported_first() {
        USERS.send(registered("Jane", "en"));
        ORDERS.send(new OrderEvent.OrderCollected(order, 7, customer, DUE));
        awaitEmail();

        ORDERS.send(
                new OrderEvent.OrderPaid(order, 5, customer, 1, 1_000, DUE, purchase(1, 1_000)));

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(
                        jdbc.sql("select kind from email where cause = :order")
                                .param("order", order.toString())
                                .query(String.class)
                                .list())
                .containsExactlyInAnyOrder("ORDER_COLLECTED", "ORDER_PAID");
    }

    @Test
    void a_guest_who_takes_an_order_back_gets_its_confirmation_even_if_the_events_are_swapped() {
        var member = new CustomerId(UuidCreator.getTimeOrderedEpoch());
        var mistyped = member + "@example.com";
        USERS.send(
                new CustomerRegistered(
                        member, 1, mistyped, "Lee", "en", TestClock.now(), CONFIRMED));
        ORDERS.send(new OrderEvent.OrderClaimed(order, 6, member, DUE));
        ORDERS.send(
                new OrderEvent.OrderPaid(order, 5, customer, 1, 1_000, DUE, purchase(1, 1_000)));
        sending.await().until(() -> SES.emailsTo(mistyped).size() == 1);

        USERS.send(registered("Jane", "en"));
        ORDERS.send(new OrderEvent.OrderEmailCorrected(order, 8, customer, 1, DUE));
        ORDERS.send(new OrderEvent.OrderClaimed(order, 7, customer, DUE));

        awaitEmail();
        assertThat(emailsOfCustomer()).containsExactly("ORDER_PAID", "ORDER_PAID");
        assertThat(SES.emailsTo(mistyped)).hasSize(1);
    }

    @Test
    void a_korean_customer_gets_an_email_about_an_accepted_order() {
        USERS.send(registered("김하늘", "ko"));

        OUTCOMES.send(completed(order));

        var email = awaitEmail();
        assertThat(email.from()).isEqualTo("Test Cellar <no-reply@winemall.example>");
        assertThat(email.subject()).isEqualTo("[Test Cellar] 주문하신 와인을 확보했습니다. 결제를 완료해 주세요.");
        assertThat(email.text())
                .contains("김하늘 고객님, 안녕하세요.")
                .contains("결제 기한: 2026년 3월 5일 (목) 14:05 (대한민국 표준시)")
                .contains("결제하러 가기: https://shop.winemall.test/orders/" + order)
                .contains("- 바롤로 2019, 90,000원 x 2병 = 180,000원")
                .contains("주문 당시 합계: 170,000원");
        assertThat(email.html()).contains("김하늘 고객님, 안녕하세요.", "170,000원");
        var listed = awaitListed(order, "SENT");
        assertThat(listed.at("/kind").asString()).isEqualTo("PAYMENT_REQUEST");
        assertThat(listed.at("/recipient").asString()).isEqualTo(address);
        assertThat(listed.at("/language").asString()).isEqualTo("ko");
        assertThat(listed.at("/subject").asString()).isEqualTo(email.subject());
        assertThat(listed.at("/attempts").asInt()).isEqualTo(1);
        assertThat(listed.at("/cause").asString()).isEqualTo(order.toString());
        assertThat(Instant.parse(listed.at("/sentAt").asString()))
                .isAfter(Instant.parse(listed.at("/createdAt").asString()));
        assertThat(listed.has("lastError")).isFalse();
    }

    @Test
    void an_english_customer_gets_an_email_about_an_accepted_order() {
        USERS.send(registered("Jane", "en"));

        OUTCOMES.send(completed(order));

        var email = awaitEmail();
        assertThat(email.subject())
                .isEqualTo("[Test Cellar] Your wines are reserved. Please complete your payment.");
        assertThat(email.text())
                .contains("Dear Jane,")
                .contains("Please pay by: Thursday, 5 March 2026, 14:05 (Korean Standard Time)")
                .contains("- 바롤로 2019, ₩90,000 x 2 = ₩180,000")
                .contains("Order total: ₩170,000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ko", "en"})
    void a_customer_is_notified_of_what_was_out_of_stock(String locale) {
        USERS.send(registered("Jane", locale));

        OUTCOMES.send(
                canceled(
                        CancelReason.STOCK_OUT,
                        List.of(new Shortage(newProduct(), LocalizedText.of("바롤로 2019"), 3, 1)),
                        null));

        assertThat(awaitEmail().text())
                .contains(
                        locale.equals("ko")
                                ? "- 바롤로 2019: 주문하신 수량 3개, 구매 가능 수량 1개"
                                : "- 바롤로 2019: Ordered 3, Available 1");
        assertThat(awaitListed(order, "SENT").at("/kind").asString()).isEqualTo("OUT_OF_STOCK");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"STOCK_OUT", "PAYMENT_TIMEOUT"})
    void a_customer_is_notified_why_the_order_was_cancelled(CancelReason reason) {
        USERS.send(registered("Jane", "en"));

        OUTCOMES.send(canceled(reason, List.of(), PromoCodeProblem.EXPIRED));

        var email = awaitEmail();
        assertThat(email.subject()).isEqualTo("[Test Cellar] Your order has been cancelled");
        assertThat(email.text()).contains("The promo code is no longer valid.");
    }

    @Test
    void each_correction_of_a_shipment_is_an_email_once() {
        USERS.send(registered("Jane", "en"));
        var first =
                new OrderShipped(
                        order,
                        6,
                        customer,
                        "CJ",
                        DUE,
                        false,
                        List.of(new Parcel("KP-1", null)),
                        List.of());
        var corrected =
                new OrderShipped(
                        order,
                        7,
                        customer,
                        "CJ",
                        DUE,
                        true,
                        List.of(new Parcel("KP-2", null)),
                        List.of());
        ORDERS.send(first);
        // The correction would withdraw an email that is not sent yet.
        awaitEmail();

        List.of(first, corrected, corrected).forEach(ORDERS::send);

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(list("?orderId=" + order).at("/page/totalElements").asInt()).isEqualTo(2);
        assertThat(SES.emailsTo(address))
                .extracting(email -> email.text().contains("KP-2"))
                .containsExactlyInAnyOrder(true, false);
    }

    @Test
    void each_parcel_has_its_number_and_its_link_in_the_email() {
        USERS.send(registered("Jane", "en"));
        var parcels =
                List.of(new Parcel("1", "https://carrier.test/?a=b&n=1"), new Parcel("2", null));

        ORDERS.send(new OrderShipped(order, 6, customer, "CJ", DUE, false, parcels, List.of()));

        var email = awaitEmail();
        assertThat(email.text())
                .contains(
                        "in 2 parcels",
                        "Tracking number: 1\nTrack parcel: https://carrier.test/?a=b&n=1\nTracking number: 2\n");
        assertThat(email.html()).containsOnlyOnce("href=\"https://carrier.test/").contains(">2<");
    }

    @Test
    void a_switch_to_pickup_names_the_store() {
        USERS.send(registered("Jane", "en"));

        ORDERS.send(
                new AddressChanged(
                        order,
                        6,
                        customer,
                        true,
                        DUE,
                        "Seoul",
                        LocalizedText.of("Cellar"),
                        LocalizedText.of("Seoul")));

        sending.await().until(() -> SES.emailsTo(address).size() == 1);
        assertThat(SES.emailsTo(address).getFirst().text())
                .contains("Pick up at: Cellar, Seoul")
                .doesNotContain("Deliver to");
    }

    @Test
    void each_change_of_the_address_is_an_email_once() {
        USERS.send(registered("Jane", "en"));
        var own =
                new AddressChanged(
                        order, 6, customer, false, DUE, "1 Sejong-daero, Seoul 04524", null, null);
        ORDERS.send(own);
        // The next change would withdraw an email that is not sent yet.
        awaitEmail();

        ORDERS.send(own);
        ORDERS.send(
                new AddressChanged(order, 7, customer, true, DUE, "2 Sejong-daero", null, null));

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(list("?orderId=" + order).at("/page/totalElements").asInt()).isEqualTo(2);
        assertThat(SES.emailsTo(address))
                .extracting(
                        email -> email.text().contains("We updated"),
                        email -> email.text().contains("Deliver to: 2 Sejong-daero"))
                .containsExactlyInAnyOrder(tuple(true, true), tuple(false, false));
    }

    @Test
    void a_customer_who_does_not_collect_an_order_gets_a_reminder_and_the_reason() {
        USERS.send(registered("Jane", "en"));
        var text = LocalizedText.of("Seoul", "서울");
        var collectBy = TestClock.now().plus(Duration.ofDays(14)).truncatedTo(ChronoUnit.MICROS);
        ORDERS.send(
                new OrderReady(
                        order, 6, customer, "012345", text, text, text, collectBy, DUE, false));
        assertThat(awaitEmail().text()).contains("Pick-up code: 012345");
        assertThat(awaitListed(order, "PENDING").get("kind").asString())
                .isEqualTo("PICKUP_REMINDER");

        ORDERS.send(new OrderCancelRequested(order, 7, CancelReason.OVERDUE, null, DUE, null));
        OUTCOMES.send(canceled(CancelReason.OVERDUE, List.of(), null));

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(SES.emailsTo(address).getLast().text()).contains("It was not picked up by");
        awaitListed(order, "WITHDRAWN");
    }

    @Test
    void a_store_that_moves_is_named_in_an_email_and_in_the_reminder(
            @Autowired JdbcClient database) {
        USERS.send(registered("Jane", "en"));
        var text = LocalizedText.of("Seoul");
        var collectBy = TestClock.now().plus(Duration.ofDays(14));
        ORDERS.send(
                new OrderReady(
                        order, 6, customer, "111111", text, text, text, collectBy, DUE, false));
        awaitEmail();

        ORDERS.send(
                new OrderEvent.PickupStoreRelocated(
                        order, 7, customer, text, LocalizedText.of("2 Eulji-ro"), text, DUE));

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(SES.emailsTo(address).getLast().text()).contains("Address: 2 Eulji-ro");
        assertThat(
                        database.sql(
                                        "select content::text from email where cause = ? and status = 'PENDING'")
                                .param(order + "/pickup")
                                .query(String.class)
                                .single())
                .contains("111111", "2 Eulji-ro");
    }

    @Test
    void a_customer_hears_of_each_failed_refund_that_was_confirmed_before() {
        USERS.send(registered("Jane", "en"));

        ORDERS.send(new OrderEvent.RefundFailed(order, 6, customer, 11_000, "closed", false, DUE));
        ORDERS.send(new OrderEvent.RefundFailed(order, 8, customer, 22_000, "closed", true, DUE));
        ORDERS.send(new OrderEvent.RefundFailed(order, 10, customer, 33_000, "closed", true, DUE));

        sending.await().until(() -> SES.emailsTo(address).size() >= 2);
        assertThat(SES.emailsTo(address))
                .map(email -> email.text())
                .allMatch(text -> text.contains("was returned to us") && !text.contains("closed"))
                .satisfiesExactlyInAnyOrder(
                        text -> assertThat(text).contains("22,000"),
                        text -> assertThat(text).contains("33,000"));
    }

    @Test
    void an_order_that_is_made_ready_again_gets_its_new_code_and_one_reminder(
            @Autowired JdbcClient database) {
        USERS.send(registered("Jane", "en"));
        var text = LocalizedText.of("Seoul", "서울");
        var collectBy = TestClock.now().plus(Duration.ofDays(14)).truncatedTo(ChronoUnit.MICROS);
        ORDERS.send(
                new OrderReady(
                        order, 6, customer, "111111", text, text, text, collectBy, DUE, false));
        awaitEmail();

        ORDERS.send(new OrderEvent.ReadinessUndone(order, 7, customer, DUE));
        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        ORDERS.send(
                new OrderReady(
                        order, 8, customer, "222222", text, text, text, collectBy, DUE, false));

        sending.await().until(() -> SES.emailsTo(address).size() == 3);
        assertThat(SES.emailsTo(address))
                .anyMatch(email -> email.text().contains("no longer valid"))
                .anyMatch(email -> email.text().contains("222222"));
        assertThat(
                        database.sql(
                                        "select content ->> 'code' from email where cause = ? and status = 'PENDING'")
                                .param(order + "/pickup")
                                .query(String.class)
                                .list())
                .containsExactly("222222");
    }

    @Test
    void each_withdrawal_and_its_rejection_is_an_email_once() {
        USERS.send(registered("Jane", "en"));
        var line = new PricedLine(newProduct(), LocalizedText.of("Barolo"), 20_000, 1);
        var first =
                new OrderEvent.WithdrawalRequested(
                        order, 6, customer, line, DUE, null, null, null, null, null);

        List.<OrderEvent>of(
                        first,
                        first,
                        new OrderEvent.WithdrawalRequested(
                                order, 7, customer, line, DUE, null, null, null, null, null),
                        new OrderEvent.WithdrawalEnded(
                                order,
                                8,
                                customer,
                                line,
                                true,
                                "It was opened.",
                                DUE,
                                null,
                                null,
                                null,
                                null))
                .forEach(ORDERS::send);

        sending.await()
                .until(() ->
                        SES.emailsTo(address).stream()
                                .anyMatch(email -> email.text().contains("It was opened.")));
        assertThat(list("?orderId=" + order).findValuesAsString("kind"))
                .containsExactlyInAnyOrder(
                        "WITHDRAWAL_CONFIRMED", "WITHDRAWAL_CONFIRMED", "WITHDRAWAL_ENDED");
    }

    @Test
    void more_time_to_collect_is_an_email_and_moves_the_deadline_in_later_emails() {
        USERS.send(registered("Jane", "en"));
        var text = LocalizedText.of("Seoul", "서울");
        var collectBy = TestClock.now().plus(Duration.ofDays(14)).truncatedTo(ChronoUnit.MICROS);
        var later = Instant.parse("2096-03-05T05:05:00Z");
        ORDERS.send(
                new OrderReady(
                        order, 6, customer, "012345", text, text, text, collectBy, DUE, false));
        awaitEmail();

        ORDERS.send(
                new OrderReady(order, 7, customer, "012345", text, text, text, later, DUE, true));
        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        OUTCOMES.send(canceled(CancelReason.OVERDUE, List.of(), null));

        sending.await().until(() -> SES.emailsTo(address).size() == 3);
        assertThat(SES.emailsTo(address).get(1).text())
                .contains("extended your pick-up deadline", "5 March 2096");
        assertThat(SES.emailsTo(address).get(2).text())
                .contains("was not picked up by Monday, 5 March 2096");
    }

    @Test
    void the_email_about_a_cancellation_has_the_words_for_the_customer_and_not_the_note() {
        USERS.send(registered("Jane", "en"));

        OUTCOMES.send(
                new OrderCanceled(
                        order,
                        3,
                        customer,
                        CancelReason.OPERATOR,
                        List.of(),
                        null,
                        "fraud?",
                        DUE,
                        "Please call us.",
                        null));

        assertThat(awaitEmail().text()).contains("Please call us.").doesNotContain("fraud");
    }

    @Test
    void staff_who_want_it_get_one_email_for_each_paid_order() {
        USERS.send(registered("Jane", "en"));
        var cellar = "cellar-" + address;
        setRecipients("[\"no address\"]").isBadRequest();
        setRecipients("[\"%s\",\"%s\"]".formatted(cellar, "Cellar-" + address)).isOk();

        var paid =
                new OrderEvent.OrderPaid(
                        order, 5, customer, 2, 170_000, TestClock.now(), purchase(2, 170_000));
        var paidBefore =
                new OrderEvent.OrderPaid(
                        newOrder(), 5, customer, 1, 1_000, DUE, purchase(1, 1_000));

        ORDERS.send(paid);
        ORDERS.send(paid);
        ORDERS.sendAfter(paid, paidBefore);
        sending.await()
                .until(() -> !SES.emailsTo(cellar).isEmpty() && SES.emailsTo(address).size() == 2);
        setRecipients("[]").isOk();
        ORDERS.send(
                new OrderEvent.OrderPaid(
                        newOrder(), 5, customer, 1, 1_000, TestClock.now(), purchase(1, 1_000)));
        sending.await().until(() -> SES.emailsTo(address).size() == 3);

        assertThat(SES.emailsTo(cellar).getFirst().text()).contains(order.number());
        assertThat(
                        jdbc.sql("select priority from email where kind = 'NEW_ORDER'")
                                .query(Integer.class)
                                .list())
                .containsExactly(EmailPriority.ANNOUNCEMENT.rank);
    }

    @Test
    void the_owner_of_a_taken_address_gets_a_notice_instead_of_the_link() {
        LINKS.send(
                new EmailConfirmationRequested(
                        customer, 1, address, null, "en", SEALED, TestClock.now(), true, null));

        sending.await().until(() -> !SES.emailsTo(address).isEmpty());

        var email = SES.emailsTo(address).getFirst();
        assertThat(email.subject()).endsWith("You already have an account");
        assertThat(email.text()).contains("/forgot").doesNotContain("token=");
    }

    @Test
    void a_user_is_notified_of_a_new_password() {
        LINKS.send(new LinkRequest.PasswordChanged(customer, 1, address, "en", TestClock.now()));

        sending.await().until(() -> !SES.emailsTo(address).isEmpty());

        assertThat(SES.emailsTo(address).getFirst().subject())
                .endsWith("Your password has been changed");
    }

    @Test
    void a_user_is_notified_of_a_new_passkey() {
        USERS.send(registered("Jane", "en"));
        awaitVersion(1);
        LINKS.send(new LinkRequest.PasskeyAdded(customer, 1, TestClock.now()));

        sending.await().until(() -> !SES.emailsTo(address).isEmpty());

        assertThat(SES.emailsTo(address).getFirst().subject())
                .endsWith("A passkey was added to your account");
    }

    @Test
    void an_erasure_by_staff_is_confirmed_once_to_the_former_address() {
        var contact = new Contact(address, "Jane", "en");
        USERS.send(registered("Jane", "en"));
        USERS.send(new CustomerDeleted(customer, 2, TestClock.now(), contact, true));
        sending.await().until(() -> !SES.emailsTo(address).isEmpty());
        var stored = jdbc.sql("select id from email where address = ?").param(address);
        var sent = stored.query(String.class).single();

        USERS.send(new CustomerDeleted(customer, 3, TestClock.now(), contact, true));
        awaitVersion(3);

        assertThat(SES.emailsTo(address).getFirst().subject())
                .endsWith("Your account has been deleted");
        assertThat(stored.query(String.class).list()).containsExactly(sent);
    }

    @Test
    void the_invitation_to_a_group_has_its_link_and_waits_like_an_announcement() {
        LINKS.send(
                new LinkRequest.AccountClaimRequested(
                        customer, 1, address, "en", SEALED, true, TestClock.now()));

        sending.await().until(() -> !SES.emailsTo(address).isEmpty());

        assertThat(SES.emailsTo(address).getFirst().text())
                .contains("/claim?token=")
                .doesNotContain(SEALED);
        var priority = jdbc.sql("select priority from email where address = ?").param(address);
        assertThat(priority.query(Integer.class).single())
                .isEqualTo(EmailPriority.ANNOUNCEMENT.rank);
    }

    @Test
    void an_expired_link_is_withdrawn_but_the_notice_to_the_old_address_is_sent() {
        var previous = "previous-" + address;
        var requestedAt =
                TestClock.now().minus(EmailConfirmationRequested.LIFETIME).minusSeconds(60);
        var status = jdbc.sql("select status from email where address = ?").param(address);

        LINKS.send(
                new EmailConfirmationRequested(
                        customer, 1, address, previous, "en", SEALED, requestedAt));

        sending.await().until(() -> !SES.emailsTo(previous).isEmpty());
        sending.await().until(() -> status.query(String.class).single().equals("WITHDRAWN"));
        assertThat(SES.emailsTo(address)).isEmpty();
    }

    @Test
    void a_link_that_arrives_after_its_account_was_deleted_stores_no_address() {
        var other = new CustomerId(UuidCreator.getTimeOrderedEpoch());
        USERS.send(new CustomerDeleted(customer, 2, TestClock.now()));
        awaitVersion(2);
        var late =
                new EmailConfirmationRequested(
                        customer, 1, address, null, "en", SEALED, TestClock.now());
        LINKS.send(late);
        LINKS.sendAfter(
                late,
                new LinkRequest.PasswordResetRequested(
                        other, 1, "other." + address, "en", SEALED, false, TestClock.now()));

        sending.await().until(() -> !SES.emailsTo("other." + address).isEmpty());

        assertThat(
                        jdbc.sql("select count(*) from email where address = ?")
                                .param(address)
                                .query(Long.class)
                                .single())
                .isZero();
    }

    @Test
    void a_message_that_is_older_than_the_emails_that_are_kept_writes_none() {
        var old = completed(newOrder());
        var sentAt = TestClock.now().minus(Duration.ofDays(181)).toString();
        USERS.send(registered("Jane", "en"));

        OUTCOMES.sendRaw(
                old.key(),
                JSON.writeValueAsBytes(old),
                Map.of("ce_id", "old", "ce_type", "OrderCompleted", "ce_time", sentAt));
        OUTCOMES.sendAfter(old, completed(order));

        assertThat(awaitEmail().text()).contains(order.number());
        assertThat(
                        jdbc.sql("select count(*) from email where cause = ?")
                                .param(old.key())
                                .query(Long.class)
                                .single())
                .isZero();
    }

    @Test
    void a_webhook_is_tested_and_gets_an_order_without_its_customer_and_gets_it_again()
            throws IOException {
        try (var receiver = new Receiver()) {
            var form = "{\"name\":\"Books\",\"url\":\"%s\",\"topics\":[\"ORDERS\"],\"active\":%s}";
            callAsAdmin(
                    HttpMethod.POST,
                    "/api/webhooks",
                    form.formatted("https://10.0.0.1", true),
                    422);
            var added =
                    callAsAdmin(
                            HttpMethod.POST,
                            "/api/webhooks",
                            form.formatted(receiver.url(), true),
                            201);
            var path = "/api/webhooks/" + added.get("id").asString();
            var secret = added.get("secret").asString();
            callAsAdmin(HttpMethod.POST, path + "/tests", "", 202);
            await().until(() -> receiver.calls.size() == 1);

            OUTCOMES.send(completed(order));
            await().atMost(20, TimeUnit.SECONDS)
                    .until(() ->
                            get(path + "/deliveries?status=DELIVERED").get("content").size() == 2);
            var call = receiver.calls.getLast();
            callAsAdmin(HttpMethod.POST, path + "/deliveries/" + call.id() + "/resend", "", 202);
            await().until(() -> receiver.calls.size() == 3);

            assertThat(call.isSignedWith(secret, TestClock.RUNNING)).isTrue();
            assertThat(call.body()).contains("order.payment_requested", order.toString());
            assertThat(JSON.readTree(call.body()).get("data").propertyNames())
                    .containsExactly("orderId", "orderNumber");
            assertThat(text("/api/webhooks")).contains("Books").doesNotContain(secret);
            assertThat(
                            callAsAdmin(HttpMethod.POST, path + "/secret", "", 200)
                                    .has("endedEarlierSecret"))
                    .isFalse();
            assertThat(
                            callAsAdmin(HttpMethod.POST, path + "/secret", "", 200)
                                    .get("endedEarlierSecret")
                                    .asBoolean())
                    .isTrue();
            assertThat(
                            callAsAdmin(
                                            HttpMethod.PUT,
                                            path,
                                            form.formatted(receiver.url(), false),
                                            200)
                                    .get("active")
                                    .asBoolean())
                    .isFalse();
        }
    }

    private JsonNode callAsAdmin(HttpMethod method, String path, String body, int status) {
        return JSON.readTree(
                http.method(method)
                        .uri(path)
                        .header(HttpHeaders.AUTHORIZATION, "Bearer " + admin)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(body)
                        .exchange()
                        .expectStatus()
                        .isEqualTo(status)
                        .expectBody(String.class)
                        .returnResult()
                        .getResponseBody());
    }

    private StatusAssertions setRecipients(String addresses) {
        return http.put()
                .uri("/api/notifications/new-order-recipients")
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + admin)
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"addresses\":" + addresses + "}")
                .exchange()
                .expectStatus();
    }

    @Test
    void a_test_email_is_sent_like_any_other_and_the_checklist_learns_of_it() {
        http.post()
                .uri("/api/opening/email")
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + admin)
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("address", address, "language", "EN"))
                .exchange()
                .expectStatus()
                .isAccepted();

        assertThat(awaitEmail().subject()).isEqualTo("[Test Cellar] Your test email has arrived");
        await().until(() -> get("/api/opening/email").at("/last/status").asString().equals("SENT"));
        var test = get("/api/opening/email");
        assertThat(test.at("/last/recipient").asString()).isEqualTo(address);
        assertThat(test.at("/provider").asString()).isEqualTo("SIMULATOR");
        assertThat(test.at("/bounced").asBoolean()).isFalse();
    }

    @Test
    void an_address_is_converted_to_ascii_or_rejected_where_it_is_typed() {
        var test = "{\"address\":\"%s\",\"language\":\"EN\"}";

        callAsAdmin(HttpMethod.POST, "/api/opening/email", test.formatted("é@example.com"), 400);
        setRecipients("[\"é@example.com\"]").isBadRequest();
        callAsAdmin(
                HttpMethod.POST, "/api/opening/email", test.formatted("a@château.example"), 202);

        sending.await().until(() -> SES.emailsTo("a@xn--chteau-xta.example").size() == 1);
    }

    @Test
    void the_checklist_and_the_metrics_show_a_sandbox() {
        SES.setAccount(SesServer.Account.SANDBOX);
        try {
            sending.readAccount();

            assertThat(get("/api/opening/email").at("/account").asString()).isEqualTo("SANDBOX");
            assertThat(text("/actuator/prometheus"))
                    .containsPattern("winemall_email_account_sandbox\\{[^}]*} 1\\.0");
        } finally {
            SES.setAccount(SesServer.Account.UNLIMITED);
            sending.readAccount();
        }
        assertThat(get("/api/opening/email").at("/account").asString()).isEqualTo("PRODUCTION");
    }

    @Test
    void an_outcome_delivered_again_is_one_email() {
        var other = newOrder();
        USERS.send(registered("Jane", "en"));
        OUTCOMES.send("same", completed(order));
        OUTCOMES.send("same", completed(order));
        awaitEmail();

        OUTCOMES.send("same", completed(order));
        OUTCOMES.send(completed(other));

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(list("?orderId=" + order).at("/page/totalElements").asInt()).isEqualTo(1);
        assertThat(SES.emailsTo(address))
                .extracting(email -> email.text().contains(order.toString()))
                .containsExactlyInAnyOrder(true, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ko", "en"})
    void a_customer_gets_one_email_for_each_coupon_from_the_waitlist(String locale) {
        var campaign = new CampaignId(UuidCreator.getTimeOrderedEpoch());
        USERS.send(registered("Jane", locale));

        COUPONS.send(new CouponWaitlisted(campaign, customer, 8, 3, null, TestClock.now()));
        COUPONS.send(assigned(campaign, 9, "01AB-34CD-56EF-78GH", true));
        COUPONS.send(assigned(campaign, 9, "01AB-34CD-56EF-78GH", true));
        COUPONS.send(assigned(campaign, 11, "11AB-34CD-56EF-78GH", false));
        COUPONS.send(assigned(campaign, 13, "21AB-34CD-56EF-78GH", true));

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(SES.emailsTo(address).stream().map(SesServer.Request::text))
                .anyMatch(text -> text.contains("01AB-34CD-56EF-78GH"))
                .anyMatch(text -> text.contains("21AB-34CD-56EF-78GH"))
                .noneMatch(text -> text.contains("11AB-34CD-56EF-78GH"));
        assertThat(SES.emailsTo(address).getFirst().subject())
                .isEqualTo(
                        locale.equals("ko")
                                ? "[Test Cellar] 쿠폰이 도착했습니다: Spring"
                                : "[Test Cellar] Your coupon is here: Spring");
        await().untilAsserted(() ->
                assertThat(list(byRecipient("&status=SENT")).at("/content").valueStream())
                        .extracting(email -> email.at("/cause").asString())
                        .containsExactlyInAnyOrder(
                                campaign + "/coupon/9", campaign + "/coupon/13"));
    }

    @Test
    void an_email_waits_for_the_customers_address() {
        OUTCOMES.send(completed(order));
        var waiting = awaitListed(order, "WAITING_FOR_ADDRESS");
        assertThat(waiting.has("recipient")).isFalse();
        assertThat(waiting.has("subject")).isFalse();
        assertThat(waiting.at("/attempts").asInt()).isZero();

        USERS.send(registered("Jane", "en"));

        assertThat(awaitEmail().text()).contains("Dear Jane,");
        awaitListed(order, "SENT");
    }

    @Test
    void a_deleted_customer_gets_no_emails() {
        OUTCOMES.send(completed(order));
        awaitListed(order, "WAITING_FOR_ADDRESS");

        USERS.send(new CustomerDeleted(customer, 2, TestClock.now()));
        var dropped = awaitListed(order, "RECIPIENT_DELETED");
        // News from before they left change nothing, and neither do later orders.
        var later = newOrder();
        USERS.send(registered("Jane", "en"));
        OUTCOMES.send(completed(later));

        awaitListed(later, "RECIPIENT_DELETED");
        assertThat(dropped.has("recipient")).isFalse();
        assertThat(SES.requestsTo(address)).isEmpty();
        resend(dropped.at("/id").asString(), 409).jsonPath("$.code").isEqualTo("WRONG_STATUS");
    }

    @Test
    void a_consent_and_its_withdrawal_are_each_confirmed_once() {
        var consent = new MarketingDecision(true, TestClock.now(), false, "token-of-jane");
        USERS.send(changed(1, false, consent));
        USERS.send(changed(2, false, consent));

        assertThat(awaitEmail().text())
                .contains("subscribing to news and offers from Test Cellar")
                .contains("/api/marketing/unsubscribe?token=token-of-jane");

        USERS.send(
                changed(
                        3,
                        false,
                        new MarketingDecision(false, TestClock.now(), false, "token-of-jane")));

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(emailsOfCustomer()).containsExactly("CONSENT_GIVEN", "CONSENT_WITHDRAWN");
    }

    @Test
    void an_imported_consent_sends_nothing_until_its_renewal_is_due(
            @Autowired ConsentRenewalJob renewals) {
        // A renewal is due three days before every second anniversary.
        var consentAt =
                TestClock.now()
                        .atZone(ZoneId.of("Asia/Seoul"))
                        .plusDays(3)
                        .plusHours(1)
                        .minusYears(8);
        USERS.send(
                changed(
                        1,
                        true,
                        new MarketingDecision(true, consentAt.toInstant(), true, "imported")));
        awaitVersion(1);
        renewals.writeDueEmails();
        assertThat(emailsOfCustomer()).isEmpty();

        TestClock.RUNNING.advance(Duration.ofHours(1));
        renewals.writeDueEmails();

        assertThat(awaitEmail().text())
                .contains(
                        consentAt.format(
                                DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH)),
                        "/api/marketing/unsubscribe?token=imported")
                .contains("/claim?customer=" + customer);
        assertThat(emailsOfCustomer()).containsExactly("CONSENT_RENEWAL");
    }

    @Test
    void an_email_that_needs_a_consent_is_withdrawn_without_one(@Autowired EmailRepository emails) {
        USERS.send(registered("Jane", "en"));
        await().until(() ->
                jdbc.sql("select id from customer where id = ?")
                                .param(customer.value())
                                .query()
                                .listOfRows()
                                .size()
                        == 1);

        emails.enqueue(
                List.of(
                        new Email(
                                emails.newId(),
                                order.toString(),
                                null,
                                new Addressee.Customer(customer),
                                new AccountEmail.ConsentRenewal(DUE))));

        await().untilAsserted(() ->
                assertThat(
                                jdbc.sql("select status from email where customer_id = ?")
                                        .param(customer.value())
                                        .query(String.class)
                                        .single())
                        .isEqualTo("WITHDRAWN"));
    }

    private CustomerChanged changed(long version, boolean unclaimed, MarketingDecision decision) {
        var groups = List.of(new CustomerGroupId(order.value()));
        return new CustomerChanged(
                customer,
                version,
                address,
                "Jane",
                "en",
                TestClock.now(),
                new AccountState(groups, unclaimed, false, decision));
    }

    private void awaitVersion(long version) {
        await().until(() ->
                jdbc.sql("select exists (select from customer where id = ? and version = ?)")
                        .params(customer.value(), version)
                        .query(Boolean.class)
                        .single());
    }

    private List<String> emailsOfCustomer() {
        return jdbc.sql("select kind from email where customer_id = ? order by id")
                .param(customer.value())
                .query((row, _) -> row.getString("kind"))
                .list();
    }

    @Test
    void an_older_version_of_a_customer_is_ignored() {
        USERS.send(
                new CustomerChanged(
                        customer, 5, address, "New Name", "en", TestClock.now(), CONFIRMED));
        USERS.send(registered("Old Name", "ko"));
        USERS.send(new CustomerBecameVip(customer, 7, order, TestClock.now()));
        USERS.send(
                new CustomerChanged(
                        customer, 6, address, "Newest Name", "en", TestClock.now(), CONFIRMED));

        awaitVersion(6);
        OUTCOMES.send(completed(order));

        awaitListed(order, "SENT");
        assertThat(SES.emailsTo(address))
                .extracting(email -> email.text())
                .anyMatch(it -> it.contains("Dear Newest Name,") && it.contains("Please pay by"));
    }

    @Test
    void a_new_vip_gets_one_email() {
        USERS.send(registered("Jane", "en"));

        USERS.send("same", new CustomerBecameVip(customer, 2, order, TestClock.now()));
        USERS.send("same", new CustomerBecameVip(customer, 2, order, TestClock.now()));
        OUTCOMES.send(completed(order));

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        assertThat(SES.emailsTo(address))
                .extracting(email -> email.subject())
                .containsOnlyOnce("[Test Cellar] You are now a VIP member");
    }

    @Test
    void a_new_address_gets_a_link_and_the_old_one_a_notice() {
        var previous = "previous-" + address;
        var request =
                new EmailConfirmationRequested(
                        customer, 1, address, previous, "en", SEALED, TestClock.now());

        LINKS.send("same", request);
        LINKS.send("same", request);

        sending.await()
                .until(() -> !SES.emailsTo(address).isEmpty() && !SES.emailsTo(previous).isEmpty());
        assertThat(SES.emailsTo(address))
                .singleElement()
                .satisfies(email -> assertThat(email.text()).contains("/confirm?token=one-time\n"));
        assertThat(StoredText.tablesWith("one-time", jdbc)).isEmpty();
        assertThat(SES.emailsTo(previous))
                .extracting(email -> email.subject())
                .containsExactly("[Test Cellar] Your email address is about to change");
    }

    @Test
    void a_customer_of_an_allocation_gets_each_email_once_and_no_reminder_after_the_end() {
        var event = new SaleId(UuidCreator.getTimeOrderedEpoch());
        var now = TestClock.now();
        var end = Instant.parse("2099-12-04T09:00:00Z");
        USERS.send(registered("Jane", "en"));

        NOTICES.send(
                new SaleNotice.AllocationEnding(
                        event,
                        customer,
                        1,
                        "Past",
                        List.of(
                                new SaleNotice.OfferedShare(
                                        new ProductId(new UUID(0, 1)),
                                        null,
                                        3,
                                        29_000,
                                        null,
                                        null)),
                        null,
                        now.minusSeconds(1),
                        now.minusSeconds(9)));
        NOTICES.send(
                new SaleNotice.AllocationOffered(
                        event,
                        customer,
                        2,
                        "Spring",
                        List.of(
                                new SaleNotice.OfferedShare(
                                        new ProductId(new UUID(0, 1)),
                                        null,
                                        3,
                                        29_000,
                                        null,
                                        null)),
                        null,
                        end,
                        now,
                        null));
        NOTICES.send(
                new SaleNotice.AllocationOffered(
                        event,
                        customer,
                        2,
                        "Spring",
                        List.of(
                                new SaleNotice.OfferedShare(
                                        new ProductId(new UUID(0, 1)),
                                        null,
                                        3,
                                        29_000,
                                        null,
                                        null)),
                        null,
                        end,
                        now,
                        null));
        NOTICES.send(
                new SaleNotice.AllocationOffered(
                        event,
                        customer,
                        3,
                        "Spring",
                        List.of(
                                new SaleNotice.OfferedShare(
                                        new ProductId(new UUID(0, 1)),
                                        null,
                                        0,
                                        29_000,
                                        null,
                                        null)),
                        null,
                        end,
                        now,
                        null));
        NOTICES.send(
                new SaleNotice.AllocationEnding(
                        event,
                        customer,
                        4,
                        "Spring",
                        List.of(
                                new SaleNotice.OfferedShare(
                                        new ProductId(new UUID(0, 1)),
                                        null,
                                        1,
                                        29_000,
                                        null,
                                        null)),
                        null,
                        end,
                        now));
        NOTICES.send(new SaleNotice.AllocationWithdrawn(event, customer, 5, "Spring", now, null));
        NOTICES.send(
                new SaleNotice.AllocationRequestNotGranted(
                        event, customer, 5, "Spring", now, null));

        sending.await().until(() -> SES.emailsTo(address).size() >= 5);
        assertThat(SES.emailsTo(address).stream().map(SesServer.Request::subject))
                .containsExactlyInAnyOrder(
                        "[Test Cellar] 3 bottles are reserved for you: Spring",
                        "[Test Cellar] You can request bottles: Spring",
                        "[Test Cellar] Reminder: 1 bottle is still reserved for you: Spring",
                        "[Test Cellar] Our offer has been withdrawn: Spring",
                        "[Test Cellar] We could not fulfil your request: Spring");
        assertThat(SES.emailsTo(address))
                .anySatisfy(email ->
                        assertThat(email.text())
                                .contains(
                                        "Reserved until: Friday, 4 December 2099, 18:00",
                                        "/allocations\n"));
    }

    @Test
    void a_waitlist_position_is_not_announced_after_its_end() {
        var event = new SaleId(UuidCreator.getTimeOrderedEpoch());
        var cancelledSale = new SaleId(UuidCreator.getTimeOrderedEpoch());
        USERS.send(registered("Jane", "en"));
        NOTICES.send(new WaitlistClosed(event, customer, 7, "Noon", DUE, null));
        NOTICES.send(new SaleCancelled(cancelledSale, customer, 0, "Night", "Corked.", DUE, null));
        sending.await().until(() -> SES.emailsTo(address).size() == 2);

        NOTICES.send(
                new WaitlistJoined(
                        event, "Noon", List.of(new Position(customer, 7, 5)), DUE, null));
        NOTICES.send(
                new WaitlistJoined(
                        cancelledSale, "Night", List.of(new Position(customer, 3, 5)), DUE, null));
        NOTICES.send(
                new WaitlistJoined(
                        event, "Evening", List.of(new Position(customer, 8, 5)), DUE, null));

        sending.await()
                .until(() ->
                        SES.emailsTo(address).stream()
                                .anyMatch(email -> email.subject().endsWith("Evening")));
        assertThat(list("?status=WITHDRAWN&recipient=" + address).at("/page/totalElements").asInt())
                .isEqualTo(2);
        assertThat(SES.emailsTo(address)).hasSize(3);
    }

    @Test
    void a_customer_gets_one_email_when_joining_a_waitlist_and_one_when_it_closes() {
        var event = new SaleId(UuidCreator.getTimeOrderedEpoch());
        var campaign = new CampaignId(UuidCreator.getTimeOrderedEpoch());
        var now = TestClock.now();
        USERS.send(registered("Jane", "en"));

        OUTCOMES.send(
                new OrderBackordered(
                        order, 1, customer, newProduct(), LocalizedText.of("Barolo"), 3, DUE));
        OUTCOMES.send(
                new OrderBackordered(
                        order, 2, customer, newProduct(), LocalizedText.of("Barolo"), 2, DUE));
        NOTICES.send(
                new WaitlistJoined(
                        event, "Noon", List.of(new Position(customer, 7, 5)), now, null));
        NOTICES.send(
                new WaitlistJoined(
                        event, "Noon", List.of(new Position(customer, 7, 5)), now, null));
        COUPONS.send(new CouponWaitlisted(campaign, customer, 8, 9, "Spring", now));
        COUPONS.send(new CouponWaitlisted(campaign, customer, 9, 8, null, now));
        COUPONS.send(new CouponWaitlistLeft(campaign, customer, 10, "Spring", false, now));
        sending.await().until(() -> SES.emailsTo(address).size() >= 3);
        NOTICES.send(new WaitlistClosed(event, customer, 7, "Noon", now, null));
        COUPONS.send(new CouponWaitlistLeft(campaign, customer, 11, "Spring", true, now));
        sending.await().until(() -> SES.emailsTo(address).size() >= 5);
        NOTICES.send(new SaleCancelled(event, customer, 0, "Noon", "Corked.", now, null));
        NOTICES.send(new SaleCancelled(event, customer, 0, "Noon", "Corked.", now, null));

        sending.await().until(() -> SES.emailsTo(address).size() >= 6);
        assertThat(SES.emailsTo(address).stream().map(SesServer.Request::subject))
                .containsExactlyInAnyOrder(
                        "[Test Cellar] Sale cancelled: Noon",
                        "[Test Cellar] You are on the waitlist: Barolo",
                        "[Test Cellar] You are on the waitlist: Noon",
                        "[Test Cellar] Waitlist closed: Noon",
                        "[Test Cellar] You are on the waitlist: Spring",
                        "[Test Cellar] Waitlist closed: Spring");
    }

    @Test
    void other_outcomes_lead_to_no_email() {
        try (var dead = TestTopic.openDeadLetters(Topics.ORDER_OUTCOMES, "email")) {
            USERS.send(registered("Jane", "en"));

            OUTCOMES.send(new OrderStockCommitted(order, 4, customer));
            OUTCOMES.send(canceled(CancelReason.OPERATOR, List.of(), null));

            awaitEmail();
            assertThat(SES.requestsTo(address)).hasSize(1);
            assertThat(dead.records()).noneMatch(email -> order.toString().equals(email.key()));
        }
    }

    @Test
    void an_email_that_ses_throttles_is_sent_later() {
        USERS.send(registered("Jane", "en"));
        SES.plan(address, Response.THROTTLE, Response.BREAK);

        OUTCOMES.send(completed(order));
        await().until(() -> {
            TestClock.RUNNING.advance(Duration.ofSeconds(1));
            return !SES.emailsTo(address).isEmpty();
        });

        var sent = awaitListed(order, "SENT");
        assertThat(sent.at("/attempts").asInt()).isEqualTo(3);
        assertThat(SES.emailsTo(address)).hasSize(1);
        assertThat(SES.requestsTo(address)).hasSize(3);
    }

    @Test
    void an_email_that_ses_may_have_sent_is_sent_again_once_and_then_only_on_request() {
        USERS.send(registered("Jane", "en"));
        SES.plan(address, new Response.Drop(), new Response.Drop());

        OUTCOMES.send(completed(order));

        sending.await().until(() -> SES.requestsTo(address).size() == 2);
        var inDoubt = awaitListed(order, "IN_DOUBT");
        assertThat(inDoubt.at("/lastError").asString()).startsWith("SdkClientException: ");
        assertThat(list("?status=IN_DOUBT&size=100").toString()).contains(order.toString());
        // The gauge is refreshed every 15 seconds.
        TestClock.RUNNING.advance(Duration.ofSeconds(15));
        await().untilAsserted(() ->
                assertThat(text("/actuator/prometheus"))
                        .containsPattern(
                                "winemall_email_attempts_in_doubt_total\\{kind=\"PAYMENT_REQUEST\","
                                        + "[^}]*} 2\\.0")
                        .containsPattern("winemall_email_in_doubt\\{[^}]*} 1\\.0"));
        assertThat(SES.requestsTo(address)).hasSize(2);
        assertThat(failingChecks()).isEmpty();

        resend(inDoubt.at("/id").asString(), 202).jsonPath("$.status").isEqualTo("PENDING");

        awaitListed(order, "SENT");
        assertThat(SES.requestsTo(address)).hasSize(3);
        assertThat(failingChecks()).isEmpty();
    }

    @Test
    void an_email_ses_rejects_fails_at_once_and_alone() {
        USERS.send(registered("Jane", "en"));
        var next = newOrder();
        SES.plan(address, Response.reject(address));

        OUTCOMES.send(completed(order));
        var failed = awaitListed(order, "FAILED");
        OUTCOMES.send(completed(next));

        awaitListed(next, "SENT");
        assertThat(failed.at("/attempts").asInt()).isEqualTo(1);
        assertThat(failed.at("/lastError").asString())
                .isEqualTo("MessageRejected: Email to <recipient> contains a virus");
        assertThat(list("?status=FAILED&size=100").toString()).contains(order.toString());
    }

    @Test
    void failed_and_sent_emails_can_be_sent_again() {
        USERS.send(registered("Jane", "en"));
        SES.plan(address, Response.reject(address));
        OUTCOMES.send(completed(order));
        var id = awaitListed(order, "FAILED").at("/id").asString();

        resend(id, 202).jsonPath("$.status").isEqualTo("PENDING");
        awaitListed(order, "SENT");
        resend(id, 202).jsonPath("$.id").isEqualTo(id);
        assertThat(get("/api/notifications/" + id + "/text").at("/text").asString())
                .isEqualTo(SES.emailsTo(address).getFirst().text());

        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        awaitListed(order, "SENT");
        assertThat(failingChecks()).isEmpty();
    }

    @Test
    void an_email_in_flight_is_not_sent_again() {
        USERS.send(registered("Jane", "en"));
        var gate = new CountDownLatch(1);
        SES.plan(address, new Response.AcceptOnce(gate));
        OUTCOMES.send(completed(order));
        var id = awaitListed(order, "SENDING").at("/id").asString();

        resend(id, 409).jsonPath("$.code").isEqualTo("WRONG_STATUS");

        gate.countDown();
        awaitListed(order, "SENT");
        assertThat(SES.requestsTo(address)).hasSize(1);
    }

    @Test
    void an_unknown_email_cannot_be_sent_again() {
        resend(UuidCreator.getTimeOrderedEpoch().toString(), 404)
                .jsonPath("$.code")
                .isEqualTo("NOT_FOUND");
        resend("no-id", 400).jsonPath("$.code").isEqualTo("INVALID_REQUEST");
    }

    @Test
    void emails_are_found_by_recipient_and_status_newest_first_page_by_page() {
        USERS.send(registered("Jane", "en"));
        OUTCOMES.send(completed(order));
        awaitListed(order, "SENT");
        OUTCOMES.send(canceled(CancelReason.OVERDUE, List.of(), null));
        sending.await().until(() -> SES.emailsTo(address).size() == 2);
        await().until(() -> list(byRecipient("&status=SENT")).at("/content").size() == 2);

        var first = list(byRecipient("&page=0&size=1"));
        var second = list(byRecipient("&page=1&size=1"));

        assertThat(first.at("/page").toString())
                .isEqualTo("{\"number\":0,\"size\":1,\"totalElements\":2,\"totalPages\":2}");
        assertThat(first.at("/content/0/kind").asString()).isEqualTo("ORDER_CANCELED");
        assertThat(second.at("/content/0/kind").asString()).isEqualTo("PAYMENT_REQUEST");
        var behind = byRecipient("&after=" + first.at("/content/0/id").asString());
        assertThat(list(behind).get("content")).isEqualTo(second.get("content"));
        assertThat(list(byRecipient("&status=FAILED")).at("/content").size()).isZero();
        assertThat(list("?recipient=unknown@example.com").at("/content").size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"?status=LOST", "?orderId=7", "?size=101", "?page=-1", "?size=many"})
    void an_invalid_search_is_rejected(String query) {
        http.get()
                .uri("/api/notifications" + query)
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("INVALID_REQUEST");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/notifications", "/audit/checks"})
    void only_administrators_see_emails(String path) {
        http.get().uri(path).exchange().expectStatus().isUnauthorized();
        http.get()
                .uri(path)
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + customer(customer))
                .exchange()
                .expectStatus()
                .isForbidden();
    }

    @Test
    void an_offline_payment_has_one_reminder_for_its_last_choice_until_the_order_ends() {
        var now = TestClock.now();
        var due = now.plus(Duration.ofDays(3));
        var store = LocalizedText.of("Haeundae");
        var transfer =
                new PaymentMethodChosen(
                        order,
                        3,
                        customer,
                        PaymentMethod.TRANSFER,
                        170_000,
                        due,
                        null,
                        null,
                        null,
                        null,
                        now,
                        List.of());
        var pickup =
                new PaymentMethodChosen(
                        order,
                        4,
                        customer,
                        PaymentMethod.AT_PICKUP,
                        170_000,
                        due,
                        "012345",
                        store,
                        store,
                        store,
                        now,
                        List.of());
        OUTCOMES.send(completed(order));
        await().until(() -> !unsentAboutOrder().isEmpty());

        ORDERS.send(transfer);
        await().until(this::unsentAboutOrder, List.of("OFFLINE_PAYMENT_REMINDER")::equals);
        ORDERS.send(pickup);
        ORDERS.send(transfer);
        await().until(this::unsentAboutOrder, List.of("OFFLINE_PAYMENT_REMINDER 012345")::equals);
        USERS.send(registered("Jane", "en"));
        assertThat(awaitEmail().text()).contains("Pick-up code: 012345");
        OUTCOMES.send(canceled(CancelReason.PAYMENT_TIMEOUT, List.of(), null));

        await().until(this::unsentAboutOrder, List::isEmpty);
        sending.await().untilAsserted(() -> assertThat(SES.emailsTo(address)).hasSize(2));
    }

    @Test
    void the_reminder_of_a_transfer_has_the_amount_of_the_newest_request() {
        var now = TestClock.now();
        var due = now.plus(Duration.ofDays(3));
        var method = PaymentMethod.TRANSFER;
        ORDERS.send(
                new PaymentMethodChosen(
                        order, 3, customer, method, 170_000, due, null, null, null, null, now,
                        List.of()));
        await().until(this::amountOfReminder, List.of(170_000L)::equals);

        ORDERS.send(
                new OrderEvent.PaymentRequestRevised(
                        order, 6, customer, method, 20_000, due, null, null, now, List.of(), 0,
                        null, null));
        ORDERS.send(
                new OrderEvent.PaymentRequestRevised(
                        order, 4, customer, method, 90_000, due, null, null, now, List.of(), 0,
                        null, null));

        await().until(() ->
                jdbc.sql("select exists (select from email where cause = ?)")
                        .param(order + "/4")
                        .query(Boolean.class)
                        .single());
        assertThat(amountOfReminder()).containsExactly(20_000L);
    }

    @Test
    void a_payment_request_that_still_waits_takes_the_present_lines_and_total() {
        var now = TestClock.now();
        var due = now.plus(Duration.ofMinutes(5));
        var kept = new PricedLine(newProduct(), LocalizedText.of("Cava"), 11_000, 1);
        var removed = new PricedLine(newProduct(), LocalizedText.of("Barolo"), 73_000, 1);
        OUTCOMES.send(
                new OrderCompleted(
                        order,
                        2,
                        customer,
                        List.of(kept, removed),
                        null,
                        84_000,
                        0,
                        84_000,
                        false,
                        due,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));
        await().until(() -> contentsOfOrder().size() == 1);

        ORDERS.send(
                new OrderEvent.PaymentRequestRevised(
                        order,
                        4,
                        customer,
                        PaymentMethod.PROVIDER,
                        11_000,
                        due,
                        null,
                        null,
                        now,
                        List.of(kept),
                        0,
                        null,
                        null));

        await().untilAsserted(() ->
                assertThat(contentsOfOrder())
                        .singleElement()
                        .asString()
                        .contains("Cava", "11000")
                        .doesNotContain("Barolo", "84000"));
    }

    private List<String> contentsOfOrder() {
        return jdbc.sql("select content::text from email where starts_with(cause, ?)")
                .param(order.toString())
                .query(String.class)
                .list();
    }

    private List<Long> amountOfReminder() {
        return jdbc.sql("select (content ->> 'amount')::bigint from email where cause = ?")
                .param(order.toString())
                .query(Long.class)
                .list();
    }

    @Test
    void an_email_is_shown_as_it_was_sent_until_its_customer_is_deleted() {
        USERS.send(registered("Jane", "en"));
        OUTCOMES.send(completed(order));
        var path =
                "/api/notifications/" + awaitListed(order, "SENT").at("/id").asString() + "/text";
        var later = TestClock.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS);

        ORDERS.send(new OrderEvent.PaymentExtended(order, 3, later));
        await().until(
                        () ->
                                jdbc.sql(
                                                "select content ->> 'paymentDueAt' from email where cause = ? and kind = 'PAYMENT_REQUEST'")
                                        .param(order.toString())
                                        .query(String.class)
                                        .single(),
                        later.toString()::equals);

        assertThat(get(path).at("/text").asString())
                .contains("Dear Jane")
                .isEqualTo(SES.emailsTo(address).getFirst().text());
        USERS.send(new CustomerDeleted(customer, 9, TestClock.now()));
        await().untilAsserted(() ->
                assertThat(get(path).at("/text").asString()).doesNotContain("Dear Jane"));
    }

    private List<String> unsentAboutOrder() {
        return jdbc.sql(
                        """
                        select concat_ws(' ', kind, content ->> 'code') from email
                        where cause = ? and status in ('WAITING_FOR_ADDRESS', 'PENDING')
                        """)
                .param(order.toString())
                .query(String.class)
                .list();
    }

    @Test
    void the_audit_finds_no_violations() {
        USERS.send(registered("Jane", "en"));
        OUTCOMES.send(completed(order));
        awaitListed(order, "SENT");

        var checks = get("/audit/checks");

        assertThat(checks.findValuesAsString("ruleId"))
                .contains("EMAIL_IS_SENT_ONCE", "ANNOUNCEMENT_BEGINS");
        assertThat(failingChecks()).isEmpty();
    }

    @Test
    void emails_are_counted_by_result() {
        USERS.send(registered("Jane", "en"));
        OUTCOMES.send(completed(order));
        awaitListed(order, "SENT");

        await().untilAsserted(() ->
                assertThat(text("/actuator/prometheus"))
                        .containsPattern(
                                "winemall_email_sent_total\\{kind=\"PAYMENT_REQUEST\","
                                        + "[^}]*} [1-9]")
                        .contains("winemall_email_failed_total{")
                        .contains("winemall_email_waiting{kind=\"OUT_OF_STOCK\"")
                        .contains("winemall_email_oldest_age_seconds{")
                        .contains("winemall_email_without_address{")
                        .contains("winemall_email_call_seconds_count"));
    }

    private SesServer.Request awaitEmail() {
        sending.await().until(() -> !SES.emailsTo(address).isEmpty());
        return SES.emailsTo(address).getFirst();
    }

    private JsonNode awaitListed(OrderId orderId, String status) {
        var query = "?orderId=" + orderId + "&status=" + status;
        sending.await()
                .alias("an email that is " + status)
                .until(() -> list(query).at("/content").size() == 1);
        return list(query).at("/content/0");
    }

    private String byRecipient(String more) {
        return "?recipient=" + address.replace("@example", "@EXAMPLE") + more;
    }

    private JsonNode list(String query) {
        return get("/api/notifications" + query);
    }

    @Test
    void an_invalid_record_becomes_a_dead_letter_and_the_next_one_is_handled() {
        try (var records = new BadRecords(service, admin)) {
            records.assertDeadLettersOnEveryTopic(
                    Map.of(
                            Topics.USER_LINKS.name(),
                            new EmailConfirmationRequested(
                                    customer, 1, address, null, "en", SEALED, DUE),
                            Topics.USER_EVENTS.name(),
                            registered("Anna", "en"),
                            Topics.ORDER_EVENTS.name(),
                            new OrderDelivered(order, 9, customer, DUE),
                            Topics.ORDER_OUTCOMES.name(),
                            new OrderStockAdjusted(order, 5, customer, 4),
                            Topics.ORDER_NOTICES.name(),
                            new WaitlistClosed(
                                    new SaleId(customer.value()), customer, 1, "Noon", DUE, null),
                            Topics.ORDER_INVOICES.name(),
                            new InvoiceIssued(
                                    order.value(),
                                    "1",
                                    InvoiceKind.INVOICE,
                                    order,
                                    customer,
                                    1,
                                    null,
                                    DUE),
                            Topics.PRODUCT_EVENTS.name(),
                            new StockDepleted(newProduct(), 1, "Barolo", DUE),
                            Topics.COUPON_EVENTS.name(),
                            new CouponWaitlisted(
                                    new CampaignId(customer.value()), customer, 2, 1, null, DUE)));
        }
    }

    @Test
    void a_dead_letter_can_be_redriven_when_its_cause_is_gone() {
        try (var records = new BadRecords(service, admin)) {
            records.assertRedrivenAfterRepair(
                    Topics.USER_EVENTS.name(),
                    registered("Anna", "en"),
                    () ->
                            jdbc.sql(
                                            """
                                            alter table customer add constraint a_fault
                                            check (id <> '%s') not valid
                                            """
                                                    .formatted(customer))
                                    .update(),
                    () -> jdbc.sql("alter table customer drop constraint a_fault").update());
        }

        OUTCOMES.send(completed(order));
        assertThat(awaitEmail().to()).isEqualTo(address);
    }

    private List<String> failingChecks() {
        return get("/audit/checks")
                .valueStream()
                .filter(check -> !check.at("/holds").asBoolean())
                .map(JsonNode::toString)
                .toList();
    }

    private JsonNode get(String path) {
        return JSON.readTree(text(path));
    }

    private String text(String path) {
        return http.get()
                .uri(path)
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(String.class)
                .returnResult()
                .getResponseBody();
    }

    private RestTestClient.BodyContentSpec resend(String id, int status) {
        return http.post()
                .uri("/api/notifications/" + id + "/resend")
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isEqualTo(status)
                .expectBody();
    }

    private CustomerRegistered registered(String name, String locale) {
        return new CustomerRegistered(
                customer, 1, address, name, locale, TestClock.now(), CONFIRMED);
    }

    @Test
    void order_service_is_notified_when_the_email_to_a_winner_is_sent() {
        try (var replies = TestTopic.open(Topics.ORDER_REPLIES)) {
            OUTCOMES.send(completed(order, true));
            await().until(() ->
                    jdbc.sql("select count(*) from email where cause = ? and awaited")
                                    .param(order.toString())
                                    .query(Integer.class)
                                    .single()
                            == 1);
            var addressKnown = TestClock.now();

            USERS.send(
                    new CustomerRegistered(
                            customer, 1, address, "Kim", "en", addressKnown, CONFIRMED));

            var reply = (CustomerNotified) replies.await(it -> it.key().equals(order.toString()));
            assertThat(reply.at()).isAfter(addressKnown);
            assertThat(SES.emailsTo(address))
                    .anyMatch(it -> it.subject().contains("a ballot winner"));
        }
    }

    @Test
    void a_payment_request_waits_for_its_order_and_states_its_present_deadline(
            @Autowired InMemoryPaymentDueClient orders) {
        USERS.send(
                new CustomerRegistered(
                        customer, 1, address, "Kim", "en", TestClock.now(), CONFIRMED));
        orders.answers.put(order, new PaymentDue(State.UNDECIDED, null));
        OUTCOMES.send(completed(order, true));
        await().until(() -> lastErrorOfRequest().contains("cannot be paid"));

        orders.answers.put(
                order, new PaymentDue(State.AWAITS_REQUEST, Instant.parse("2099-06-15T03:00:00Z")));
        TestClock.RUNNING.advance(Duration.ofSeconds(5));

        await().until(() ->
                SES.emailsTo(address).stream().anyMatch(it -> it.text().contains("2099")));
    }

    @Test
    void a_customer_who_has_paid_is_not_asked_to_although_the_event_is_delayed(
            @Autowired InMemoryPaymentDueClient orders) {
        USERS.send(
                new CustomerRegistered(
                        customer, 1, address, "Kim", "en", TestClock.now(), CONFIRMED));
        orders.answers.put(order, new PaymentDue(State.NOT_DUE, null));

        OUTCOMES.send(completed(order, true));

        await().until(() -> lastErrorOfRequest().contains("needs no payment"));
        assertThat(SES.emailsTo(address)).noneMatch(it -> it.subject().contains("payment"));
    }

    private String lastErrorOfRequest() {
        return jdbc.sql(
                        "select coalesce(max(last_error), '') from email where cause = ? and kind = 'PAYMENT_REQUEST'")
                .param(order.toString())
                .query(String.class)
                .single();
    }

    private OrderCompleted completed(OrderId id) {
        return completed(id, null);
    }

    private OrderCompleted completed(OrderId id, Boolean won) {
        return new OrderCompleted(
                id,
                2,
                customer,
                List.of(new PricedLine(newProduct(), LocalizedText.of("바롤로 2019"), 90_000, 2)),
                null,
                180_000,
                10_000,
                170_000,
                false,
                DUE,
                null,
                null,
                won,
                null,
                null,
                won);
    }

    private OrderCanceled canceled(
            CancelReason reason, List<Shortage> shortages, PromoCodeProblem problem) {
        return new OrderCanceled(order, 3, customer, reason, shortages, problem, null, DUE);
    }

    private CouponAssigned assigned(
            CampaignId campaign, long version, String code, boolean fromWaitlist) {
        var now = TestClock.now();
        return new CouponAssigned(
                campaign,
                customer,
                version,
                new PromoCode(code),
                "Spring",
                fromWaitlist,
                now.plusSeconds(3_600),
                now);
    }

    private static OrderId newOrder() {
        return new OrderId(UuidCreator.getTimeOrderedEpoch());
    }

    private static ProductId newProduct() {
        return new ProductId(UuidCreator.getTimeOrderedEpoch());
    }

    private static Purchase purchase(int units, long total) {
        var line =
                new PricedLine(
                        new ProductId(new UUID(0, 1)),
                        LocalizedText.of("Margaux"),
                        total / units,
                        units);
        return new Purchase(
                List.of(line),
                0,
                null,
                null,
                null,
                false,
                null,
                null,
                null,
                7,
                null,
                null,
                null,
                null);
    }
}
