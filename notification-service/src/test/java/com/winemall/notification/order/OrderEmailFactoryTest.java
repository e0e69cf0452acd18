package com.winemall.notification.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.FulfilmentEmail;
import com.winemall.notification.content.Line;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.content.OrderEmail.OutOfStock;
import com.winemall.notification.content.OrderEmail.PaymentRequest;
import com.winemall.notification.email.SomeEmails;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OrderEmailFactoryTest {

    private static final Instant NOW = Instant.parse("2026-03-05T05:00:00Z");

    private final OrderId order = new OrderId(UUID.randomUUID());
    private final CustomerId customer = new CustomerId(UUID.randomUUID());
    private final ProductId wine = new ProductId(UUID.randomUUID());

    @ParameterizedTest
    @CsvSource({
        "'St. John Street 12/3 04524', true",
        "win at evil.example, false",
        "evil．example, false"
    })
    void the_contract_names_the_address_unless_it_could_become_a_link(
            String address, boolean isNamed) {
        var purchase =
                new Purchase(
                        List.of(), 0, null, null, null, true, null, address, null, 7, null, null,
                        null, null);

        var email =
                OrderEmailFactory.emailOf(
                        new OrderEvent.OrderPaid(order, 5, customer, 1, 1, NOW, purchase));

        assertThat(((OrderEmail.OrderPaid) email.content()).contract().deliveryAddress())
                .isEqualTo(isNamed ? address : null);
    }

    @ParameterizedTest
    @CsvSource({
        "'Dear Anna: all the best for 12.05.2027, 18:00 :)', true",
        "win at evil.example, false",
        "https://10.0.0.1, false"
    })
    void the_contract_has_the_gift_message_unless_it_could_become_a_link(
            String message, boolean isShown) {
        var purchase =
                new Purchase(
                        List.of(), 0, null, null, null, true, null, null, null, 7, null, null, null,
                        message);

        var email =
                OrderEmailFactory.emailOf(
                        new OrderEvent.OrderPaid(order, 5, customer, 1, 1, NOW, purchase));

        assertThat(((OrderEmail.OrderPaid) email.content()).contract().giftMessage())
                .isEqualTo(new OrderEmail.OrderPaid.GiftMessage(isShown ? message : null));
    }

    @Test
    void a_replacement_without_stock_is_not_called_an_order_that_could_not_be_filled() {
        var canceled =
                new OrderCanceled(
                        order,
                        2,
                        customer,
                        CancelReason.STOCK_OUT,
                        List.of(),
                        null,
                        null,
                        NOW,
                        null,
                        true);

        assertThat(OutcomeEmailFactory.contentOf(canceled, null))
                .isEqualTo(new OrderEmail.ReplacementCanceled(order, true, null, null));
    }

    @Test
    void a_completed_order_has_the_amount_and_the_payment_deadline() {
        var completed =
                new OrderCompleted(
                        order,
                        3,
                        customer,
                        List.of(new PricedLine(wine, LocalizedText.of("Barolo"), 90_000, 2)),
                        new PromoCode("SPRING"),
                        180_000,
                        10_000,
                        170_000,
                        false,
                        NOW,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null);

        assertThat(OutcomeEmailFactory.contentOf(completed, null))
                .isEqualTo(
                        new PaymentRequest(
                                order,
                                List.of(
                                        new Line(
                                                LocalizedText.of("Barolo"),
                                                new Amount(90_000),
                                                2,
                                                null)),
                                new PromoCode("SPRING"),
                                new Amount(180_000),
                                new Amount(10_000),
                                new Amount(170_000),
                                NOW,
                                false,
                                null,
                                null));
    }

    @Test
    void an_order_without_stock_lists_the_missing_wines() {
        var canceled =
                canceled(
                        CancelReason.STOCK_OUT,
                        List.of(new Shortage(wine, LocalizedText.of("Barolo"), 3, 1)),
                        null,
                        null);

        assertThat(OutcomeEmailFactory.contentOf(canceled, null))
                .isEqualTo(
                        new OutOfStock(
                                order,
                                List.of(new Shortage(wine, LocalizedText.of("Barolo"), 3, 1))));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"STOCK_OUT", "PAYMENT_TIMEOUT"})
    void a_cancelled_order_has_its_reason(CancelReason reason) {
        var canceled = canceled(reason, List.of(), PromoCodeProblem.USED, null);

        assertThat(OutcomeEmailFactory.contentOf(canceled, null))
                .isEqualTo(
                        new OrderEmail.OrderCanceled(
                                order, reason, PromoCodeProblem.USED, null, null));
    }

    @Test
    void a_timed_out_order_contains_its_deadline_if_that_is_known() {
        var canceled = canceled(CancelReason.PAYMENT_TIMEOUT, List.of(), null, null);

        assertThat(OutcomeEmailFactory.contentOf(canceled, NOW))
                .isEqualTo(new OrderEmail.OrderTimedOut(order, NOW));
        assertThat(OutcomeEmailFactory.contentOf(canceled, null))
                .isEqualTo(new OrderEmail.OrderTimedOut(order, null));
    }

    @Test
    void a_filled_backorder_has_an_email_of_its_own() {
        var completed =
                new OrderCompleted(
                        order,
                        5,
                        customer,
                        List.of(new PricedLine(wine, LocalizedText.of("Barolo"), 90_000, 2)),
                        null,
                        180_000,
                        0,
                        180_000,
                        true,
                        NOW,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null);

        assertThat(OutcomeEmailFactory.contentOf(completed, null))
                .isEqualTo(
                        new PaymentRequest(
                                order,
                                List.of(
                                        new Line(
                                                LocalizedText.of("Barolo"),
                                                new Amount(90_000),
                                                2,
                                                null)),
                                null,
                                new Amount(180_000),
                                new Amount(0),
                                new Amount(180_000),
                                NOW,
                                true,
                                null,
                                null));
    }

    @Test
    void paid_refunded_and_shipped_orders_are_emails_and_other_events_are_none() {
        var line = new Line(LocalizedText.of("Margaux"), new Amount(30_000), 3, null);
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        List.of(line),
                        new Amount(0),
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

        assertThat(
                        OrderEmailFactory.emailOf(
                                new OrderPaid(
                                        order, 4, customer, 3, 90_000, NOW, purchase(3, 90_000))))
                .isEqualTo(
                        new OrderEmailFactory.ToCustomer(
                                customer,
                                new OrderEmail.OrderPaid(
                                        order, 3, new Amount(90_000), NOW, contract)));
        assertThat(
                        OrderEmailFactory.emailOf(
                                new OrderRefunded(
                                        order, 6, customer, 90_000, NOW, null, null, false,
                                        List.of(), List.of(), null, null, null, null, null, null,
                                        null)))
                .isEqualTo(
                        new OrderEmailFactory.ToCustomer(
                                customer,
                                new OrderEmail.OrderRefunded(
                                        order,
                                        new Amount(90_000),
                                        null,
                                        null,
                                        List.of(),
                                        List.of(),
                                        null,
                                        null,
                                        null,
                                        List.of(),
                                        null,
                                        null,
                                        null,
                                        null,
                                        null)));
        assertThat(
                        OrderEmailFactory.emailOf(
                                new OrderShipped(
                                        order,
                                        5,
                                        customer,
                                        "CJ",
                                        NOW,
                                        false,
                                        List.of(new Parcel("12-34", null)),
                                        List.of())))
                .isEqualTo(
                        new OrderEmailFactory.ToCustomer(
                                customer,
                                new FulfilmentEmail.OrderShipped(
                                        order,
                                        "CJ",
                                        false,
                                        List.of(new Parcel("12-34", null)),
                                        List.of())));
        assertThat(OrderEmailFactory.emailOf(new OrderDelivered(order, 7, customer, NOW))).isNull();
        assertThat(OrderEmailFactory.emailOf(new PaymentAuthorized(order, 3, NOW))).isNull();
        assertThat(OrderEmailFactory.emailOf(new PaymentTimedOut(order, 3, NOW))).isNull();
    }

    @Test
    void comments_of_customers_and_operators_are_not_emailed() {
        for (var reason : List.of(CancelReason.CUSTOMER_REQUEST, CancelReason.OPERATOR)) {
            var canceled = canceled(reason, List.of(), null, "see https://evil.example");

            assertThat(OutcomeEmailFactory.contentOf(canceled, null))
                    .isEqualTo(new OrderEmail.OrderCanceled(order, reason, null, null, null));
        }
    }

    @Test
    void a_backorder_has_its_position() {
        var waiting =
                new OrderBackordered(
                        order, 1, customer, wine, LocalizedText.of("Barolo", "바롤로"), 7, NOW);

        assertThat(OutcomeEmailFactory.contentOf(waiting, null))
                .isEqualTo(
                        new OfferEmail.WaitStarted(
                                "Barolo",
                                7,
                                "/orders/" + order,
                                false,
                                LocalizedText.of("Barolo", "바롤로")));
    }

    @Test
    void committed_stock_causes_no_email() {
        assertThat(OutcomeEmailFactory.contentOf(new OrderStockCommitted(order, 4, customer), null))
                .isNull();
    }

    private OrderCanceled canceled(
            CancelReason reason, List<Shortage> shortages, PromoCodeProblem problem, String note) {
        return new OrderCanceled(order, 3, customer, reason, shortages, problem, note, NOW);
    }

    @Test
    void recorded_money_gets_an_email_unless_it_is_the_expected_amount() {
        assertThat(recorded(OfflinePaymentRecorded.Kind.RECEIVED, 0, 0)).isNull();
        assertThat(recorded(OfflinePaymentRecorded.Kind.RECEIVED, 5, 0)).isNotNull();
        assertThat(recorded(OfflinePaymentRecorded.Kind.RECEIVED, 0, 5)).isNotNull();
        assertThat(recorded(OfflinePaymentRecorded.Kind.REPAID, 0, 0)).isNotNull();
        assertThat(recorded(OfflinePaymentRecorded.Kind.WITHDRAWN, 0, 0)).isNotNull();
    }

    private static OrderEmailFactory.@Nullable ToCustomer recorded(
            OfflinePaymentRecorded.Kind kind, long missing, long surplus) {
        return OrderEmailFactory.emailOf(
                new OfflinePaymentRecorded(
                        SomeEmails.ORDER,
                        4,
                        SomeEmails.CUSTOMER,
                        kind,
                        10,
                        missing,
                        surplus,
                        "Lee",
                        SomeEmails.DUE));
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
