package com.winemall.order.orders.placement;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.almaviva;
import static com.winemall.order.orders.core.StoredOrder.barolo;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.web.OrderItemView;
import com.winemall.order.orders.web.OrderItemView.OrderItemWine;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderView.OrderCase;
import com.winemall.order.orders.web.OrderView.OrderCasePart;
import com.winemall.order.orders.web.OrderView.RequestedCase;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// An order of a case of two wines and a single bottle, with an automatic discount and a code.
class MixedCaseTest {

    private static final UUID DUO_ID = new UUID(7, 7);
    private static final LocalizedText DUO = LocalizedText.of("Duo");
    private static final LocalizedText MEMBERS = LocalizedText.of("Members");
    private static final PromoCode CODE = new PromoCode("SPRING");
    private static final PricedLine ONE_DUO =
            new PricedLine(new ProductId(DUO_ID), DUO, 50_000, 1, 2)
                    .withContents(
                            List.of(
                                    new PricedLine.CaseWine(
                                            ALMAVIVA, almaviva(1, 30_000).title(), 1),
                                    new PricedLine.CaseWine(BAROLO, barolo(1, 20_000).title(), 1)));
    private static final Checkout CHECKOUT =
            new Checkout(
                    CODE,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    new PriceRequest(
                            List.of(), List.of(new PriceRequest.OrderedCase(DUO_ID, 1)), true));

    private static final List<OrderLine> DUO_WINES =
            List.of(new OrderLine(ALMAVIVA, 1), new OrderLine(BAROLO, 1));

    private static final OrderItemView SINGLE =
            new OrderItemView(
                    ALMAVIVA,
                    null,
                    almaviva(1, 0).title(),
                    1,
                    1,
                    0,
                    30_000,
                    null,
                    30_000,
                    29_000L,
                    null,
                    null);

    private final StoredOrder placed = StoredOrder.anOrder(StoredOrder.TO_ADDRESS, CHECKOUT);

    @Test
    void the_order_has_the_price_and_the_wines_of_its_case() {
        var view = OrderView.of(priced().order);

        var parts = List.of(new OrderCasePart(ALMAVIVA, 1), new OrderCasePart(BAROLO, 1));
        assertThat(view.cases()).containsExactly(new OrderCase(DUO_ID, DUO, 1, 45_000, parts));
        assertThat(view.requestedCases()).isNull();
    }

    @Test
    void a_case_is_one_item_with_its_price_and_bottles() {
        assertThat(OrderView.of(priced().order).items())
                .containsExactly(duo(1, 0, 45_000L, 50_000, 1, 1), SINGLE);
    }

    @Test
    void a_case_keeps_its_name_after_the_refund_of_one_bottle() {
        var order = priced().paid();

        order.cancel(BY_CUSTOMER, BAROLO, 1);

        assertThat(OrderView.of(order.order).items())
                .containsExactly(duo(0, 0, null, 30_000, 1, 0), SINGLE);
        var refunded = refundOf(order);
        assertThat(refunded.removed()).containsExactly(barolo(1, 20_000).withCaseName(DUO));
        assertThat(refunded.kept())
                .containsExactly(almaviva(1, 30_000).withCaseName(DUO), almaviva(1, 30_000));
    }

    @Test
    void a_case_that_is_refunded_as_a_whole_stays_an_item() {
        var order = priced().paid();

        order.change(it -> it.adjustments().cancel(DUO_WINES, BY_CUSTOMER));

        assertThat(OrderView.of(order.order).items())
                .containsExactly(duo(0, 1, null, 0, 0, 0), SINGLE);
        assertThat(refundOf(order).removed()).containsExactly(ONE_DUO);
    }

    @Test
    void an_order_that_got_no_stock_has_the_case_that_was_requested() {
        var view =
                OrderView.of(placed.after(StoredOrder.canceled(2, CancelReason.STOCK_OUT)).order);

        assertThat(view.requestedCases()).containsExactly(new RequestedCase(DUO_ID, 1));
    }

    @Test
    void the_contract_names_each_saving_and_the_code() {
        var purchase = priced().paid().event(OrderPaid.class).purchase();

        assertThat(purchase.lines()).containsExactly(ONE_DUO, almaviva(1, 30_000));
        assertThat(purchase.discount()).isEqualTo(9_000);
        assertThat(purchase.savings())
                .containsExactly(new NamedSaving(DUO, 5_000), new NamedSaving(MEMBERS, 3_000));
        assertThat(purchase.promoCode()).isEqualTo(CODE);
    }

    @Test
    void the_refund_of_a_single_keeps_the_case_as_one_item() {
        var order = priced().paid();
        order.cancel(BY_CUSTOMER, ALMAVIVA, 1);

        var refunded = refundOf(order);
        assertThat(refunded.bought()).containsExactly(ONE_DUO, almaviva(1, 30_000));
        assertThat(refunded.removed()).containsExactly(almaviva(1, 30_000));
        assertThat(refunded.kept()).containsExactly(ONE_DUO);
    }

    @Test
    void removing_the_case_leaves_the_single_with_its_own_saving() {
        var order = priced().paid();

        order.change(it -> it.adjustments().cancel(DUO_WINES, BY_CUSTOMER));

        var view = OrderView.of(order.order);
        assertThat(view.cases()).isNull();
        assertThat(view.savings()).containsExactly(new OrderView.OrderSaving(MEMBERS, 3_000));
    }

    @Test
    void a_stored_order_whose_cases_do_not_dissolve_keeps_its_amounts() {
        var order = priced().paid();
        order.change(it -> it.adjustments().cancel(DUO_WINES, BY_CUSTOMER));
        var json = JsonMapper.shared();
        ObjectNode stored = json.valueToTree(order.order.billing().basis());

        var basis = json.treeToValue(stored.without("dissolvesCases"), BillingBasis.class);

        var kept = order.order.lines().stream().map(it -> it.withUnits(it.quantity())).toList();
        assertThat(basis.withDiscounts(kept)).extracting(LineItem::saving).containsExactly(0L, 0L);
    }

    private static OrderRefunded refundOf(StoredOrder order) {
        var refund = order.refunds.values().iterator().next();
        order.then(it -> it.refunds().applyResponse(refund, new PaymentProvider.Refunded()));
        return order.event(OrderRefunded.class);
    }

    private static OrderItemView duo(
            int kept, int refunded, @Nullable Long price, long amount, int almavivas, int barolos) {
        var wines =
                List.of(
                        new OrderItemWine(
                                ALMAVIVA,
                                almaviva(1, 0).title(),
                                1,
                                1,
                                almavivas,
                                1 - almavivas,
                                null),
                        new OrderItemWine(
                                BAROLO, barolo(1, 0).title(), 1, 1, barolos, 1 - barolos, null));
        return new OrderItemView(
                null, DUO_ID, DUO, 1, kept, refunded, 50_000, price, amount, null, null, wines);
    }

    private StoredOrder priced() {
        var parts = List.of(new PriceTerms.Part(ALMAVIVA, 1), new PriceTerms.Part(BAROLO, 1));
        var terms =
                new PriceTerms(
                        List.of(),
                        List.of(new PriceTerms.Rule(MEMBERS, 10, 1, WineSelection.ALL)),
                        List.of(new PriceTerms.MixedCase(DUO_ID, DUO, 45_000, 1, parts)));
        return placed.after(
                new OrderCompleted(
                        StoredOrder.ID,
                        2,
                        StoredOrder.CUSTOMER,
                        List.of(almaviva(2, 30_000), barolo(1, 20_000)),
                        CODE,
                        80_000,
                        9_000,
                        74_000,
                        false,
                        StoredOrder.DUE,
                        null,
                        null,
                        null,
                        terms,
                        null,
                        null));
    }
}
