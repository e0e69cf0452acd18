package com.winemall.order.sales.core.rules;

import static com.winemall.order.sales.core.rules.StoredSale.END;
import static com.winemall.order.sales.core.rules.StoredSale.ID;
import static com.winemall.order.sales.core.rules.StoredSale.KIM;
import static com.winemall.order.sales.core.rules.StoredSale.LEE;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.PRICE;
import static com.winemall.order.sales.core.rules.StoredSale.STAFF;
import static com.winemall.order.sales.core.rules.StoredSale.WINE;
import static com.winemall.order.sales.core.rules.StoredSale.open;
import static com.winemall.order.sales.core.rules.StoredSale.plan;
import static com.winemall.order.sales.core.rules.StoredSale.planned;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.SaleCancellation;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What releases and allocations have in common.
class LockedSaleTest {

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_new_sale_resends_its_earmark_until_it_gets_a_reply(SaleKind kind) {
        var stored = planned(kind);

        assertThat(stored.commands)
                .containsExactly(
                        new EarmarkStock(
                                new CommandId(ID + "/earmark/1"), ID, 1, WINE, 5, null, null));
        assertThat(stored.sale.dueAt()).isEqualTo(stored.now.plusSeconds(5));
        assertThat(stored.sale.awaitsUnits()).isTrue();
        assertThat(stored.whenDue().commands).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_sale_that_misses_units_retries_later_and_uses_the_highest_reply(SaleKind kind) {
        var stored = planned(kind).earmarked(4).earmarked(2);

        assertThat(stored.sale.missing()).isEqualTo(1);
        assertThat(stored.sale.awaitsUnits()).isFalse();
        assertThat(stored.sale.dueAt()).isEqualTo(stored.now.plusSeconds(30));
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_reply_about_an_earlier_plan_is_ignored(SaleKind kind) {
        var stored = planned(kind).earmarked(4);
        var late = new StockEarmarked(stored.last(EarmarkStock.class).commandId(), ID, 5);

        stored.change(it -> it.planning().replan(plan(9).between(NOON.plusSeconds(60), END)));

        assertThat(stored.<Boolean>change(it -> it.allotment().apply(late))).isFalse();
        assertThat(stored.last(EarmarkStock.class))
                .isEqualTo(
                        new EarmarkStock(
                                new CommandId(ID + "/earmark/2"), ID, 2, WINE, 9, null, null));
        assertThat(stored.sale.available()).isNull();
        assertThat(stored.sale.opensAt()).isEqualTo(NOON.plusSeconds(60));
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_repeated_request_has_the_same_id_and_a_retry_has_a_new_one(SaleKind kind) {
        var stored = planned(kind).at(NOON).tick();
        var first = stored.last(AllotStock.class);

        assertThat(stored.whenDue().commands).endsWith(first, first);
        assertThat(stored.rejected(4).sale.missing()).isEqualTo(1);
        assertThat(stored.commands.getLast()).isInstanceOf(EarmarkStock.class);
        assertThat(stored.sale.dueAt()).isEqualTo(stored.now.plusSeconds(30));
        assertThat(stored.whenDue().last(AllotStock.class).commandId())
                .isNotEqualTo(first.commandId());
        assertThat(stored.sale.missing()).as("during the retry").isEqualTo(1);
        assertThat(
                        stored.<Boolean>change(it ->
                                it.allotment()
                                        .apply(new AllotmentRejected(first.commandId(), ID, 5, 4))))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void missing_units_that_arrive_after_the_start_are_allotted_at_once(SaleKind kind) {
        var stored = planned(kind).at(NOON).tick().rejected(4);

        assertThat(stored.earmarked(5).sale.status()).isEqualTo(SaleStatus.ALLOTTING);
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_sale_that_never_gets_its_units_returns_its_earmark_at_its_end(SaleKind kind) {
        var stored = planned(kind).at(END.minusSeconds(10)).tick().rejected(4);

        assertThat(stored.sale.dueAt()).isEqualTo(END);
        assertThat(stored.whenDue().sale.status()).isEqualTo(SaleStatus.RETURNING);
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_sale_that_is_closed_during_its_request_returns_the_units(SaleKind kind) {
        var stored = planned(kind).at(NOON).tick();
        var late =
                new StockAllotted(
                        stored.last(AllotStock.class).commandId(), ID, 5, PRICE, null, null);

        stored.then(LockedSale::close);

        assertThat(stored.<Boolean>change(it -> it.allotment().apply(late))).isFalse();
        assertThat(stored.whenDue().commands)
                .endsWith(stored.last(ReturnAllotment.class), stored.last(ReturnAllotment.class));
        assertThat(stored.returned(5).sale.status()).isEqualTo(SaleStatus.CLOSED);
        assertThat(stored.sale.dueAt()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void an_open_sale_grows_when_product_service_has_the_units(SaleKind kind) {
        var stored = open(kind);

        assertThat(stored.<Optional<SaleRejection>>change(it -> it.planning().replan(plan(8))))
                .isEmpty();
        assertThat(stored.sale.plan().quantity()).isEqualTo(5);
        assertThat(stored.sale.awaitsUnits()).isTrue();
        var requested = stored.last(AllotStock.class);
        assertThat(stored.whenDue().commands).endsWith(requested, requested);
        assertThat(stored.allotted().sale.plan().quantity()).isEqualTo(8);
        assertThat(stored.sale.awaitsUnits()).isFalse();
        assertThat(
                        stored.<Boolean>change(it ->
                                it.allotment()
                                        .apply(
                                                new StockAllotted(
                                                        requested.commandId(),
                                                        ID,
                                                        8,
                                                        PRICE,
                                                        null,
                                                        null))))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void an_open_sale_shrinks_at_once_to_what_is_promised_and_no_further(SaleKind kind) {
        var stored = open(kind).promising(3);

        assertThat(stored.<Optional<SaleRejection>>change(it -> it.planning().replan(plan(2))))
                .contains(new SaleRejection.LessThanPromised(3));
        assertThat(
                        stored.<Optional<SaleRejection>>change(
                                it -> it.planning().writeOff(3, "Dropped")))
                .contains(new SaleRejection.LessThanPromised(3));
        assertThat(stored.sale.plan().quantity()).isEqualTo(5);
        stored.then(it -> it.planning().replan(plan(4)))
                .then(it -> it.planning().writeOff(1, "Dropped"));

        assertThat(stored.sale.plan().quantity()).isEqualTo(3);
        assertThat(stored.commands.getLast())
                .isEqualTo(
                        new ReduceAllotment(
                                new CommandId(ID + "/reduction/2"), ID, 1, 1, "Dropped"));
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_reduction_is_resent_until_all_of_it_is_confirmed(SaleKind kind) {
        var stored = open(kind).then(it -> it.planning().writeOff(2, "Dropped"));
        var requested = stored.last(ReduceAllotment.class);

        assertThat(
                        stored.<Boolean>change(it ->
                                it.allotment()
                                        .apply(new AllotmentReduced(requested.commandId(), ID, 1))))
                .isFalse();
        assertThat(stored.whenDue().commands).endsWith(requested, requested);
        assertThat(stored.reduced().sale.awaitsUnits()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_duplicate_reply_does_not_undo_a_reduction_and_the_sale_can_grow_again(SaleKind kind) {
        var stored = open(kind);
        var repeated =
                new StockAllotted(
                        stored.last(AllotStock.class).commandId(), ID, 5, PRICE, null, null);
        stored.then(it -> it.planning().writeOff(2, "Dropped"));

        assertThat(stored.<Boolean>change(it -> it.allotment().apply(repeated))).isFalse();
        assertThat(
                        stored.then(it -> it.planning().replan(plan(4)))
                                .allotted()
                                .sale
                                .plan()
                                .quantity())
                .isEqualTo(4);
        assertThat(stored.last(AllotStock.class).quantity())
                .as("with the broken units")
                .isEqualTo(6);
        assertThat(stored.ended().last(ReturnAllotment.class).writtenOff()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_sale_that_cannot_grow_goes_on_with_its_units(SaleKind kind) {
        var stored = open(kind).then(it -> it.planning().replan(plan(8))).rejected(6);

        assertThat(stored.sale.status()).isEqualTo(SaleStatus.OPEN);
        assertThat(stored.sale.plan().quantity()).isEqualTo(5);
        assertThat(stored.sale.available()).isEqualTo(6);
        assertThat(stored.sale.awaitsUnits()).isFalse();
        assertThat(stored.sale.missing()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_rejected_change_has_no_effect(SaleKind kind) {
        assertRejected(
                open(kind).then(it -> it.planning().replan(plan(8))),
                it -> it.planning().replan(plan(4)));
        assertRejected(planned(kind), it -> it.planning().writeOff(1, "Dropped"));
        assertRejected(open(kind).ended(), it -> it.planning().writeOff(1, "Dropped"));
        assertRejected(open(kind), it -> it.planning().replan(plan(5).pricedAt(1)));
        assertRejected(
                open(kind), it -> it.planning().replan(plan(5).between(NOON.minusSeconds(1), END)));
        assertRejected(open(kind).at(END), it -> it.planning().replan(plan(5)));
        assertRejected(open(kind).at(END), LockedSale::open);
        assertRejected(planned(kind).at(NOON).tick(), it -> it.planning().replan(plan(6)));
        assertRejected(open(kind).ended(), it -> it.closing().choose(Leftover.FOR_SALE));
    }

    private static void assertRejected(
            StoredSale stored, Function<LockedSale, Optional<SaleRejection>> rule) {
        var before = stored.sale;
        var commands = List.copyOf(stored.commands);

        assertThat(stored.change(rule)).containsInstanceOf(SaleRejection.WrongStatus.class);
        assertThat(stored.sale).isEqualTo(before);
        assertThat(stored.commands).isEqualTo(commands);
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void closing_a_closed_sale_resends_its_command(SaleKind kind) {
        var stored = open(kind).ended().returned(5);
        stored.commands.clear();

        stored.then(LockedSale::close);

        assertThat(stored.commands).hasExactlyElementsOfTypes(ReturnAllotment.class);
        assertThat(stored.sale.status()).isEqualTo(SaleStatus.CLOSED);
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_cancellation_ends_all_orders_in_steps_and_notifies_each_customer_once(SaleKind kind) {
        var stored = open(kind);
        stored.participants.addAll(List.of(KIM, LEE));
        IntStream.range(0, 150).forEach(i -> stored.cancellable.add(new OrderId(new UUID(4, i))));
        stored.openOrders = 1;

        stored.then(it -> it.cancelling().cancel("Corked."))
                .then(locked -> locked.closing().admissionsStored());
        stored.tick().tick().tick().tick();

        assertThat(stored.cancellable).isEmpty();
        assertThat(stored.notices).extracting(SaleNotice::customerId).containsExactly(KIM, LEE);
        assertThat(stored.sale.cancellation())
                .as("while an order is being paid")
                .matches(it -> it != null && !it.isFinished());

        stored.openOrders = 0;
        stored.then(it -> it.cancelling().cancel("Once more.")).tick();

        assertThat(stored.sale.cancellation())
                .isEqualTo(new SaleCancellation("Corked.", NOON, LEE.value(), 2, null));
        assertThat(stored.notices).hasSize(2);
        assertThat(stored.sale.status()).isEqualTo(SaleStatus.RETURNING);
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void a_cancellation_is_processed_when_the_job_is_slow(SaleKind kind) {
        var stored = open(kind);
        stored.cancellable.add(new OrderId(new UUID(4, 1)));
        stored.then(it -> it.cancelling().cancel("Corked."))
                .then(locked -> locked.closing().admissionsStored());

        stored.at(NOON.plusSeconds(2)).tick().at(NOON.plusSeconds(4)).tick();

        assertThat(stored.cancellable).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "ALLOCATION"})
    void only_a_sale_without_customers_is_deleted_and_not_while_it_is_to_get_a_leftover(
            SaleKind kind) {
        var stored = planned(kind);

        stored.participants.add(KIM);
        assertThat(stored.<Optional<SaleRejection>>change(it -> it.cancelling().delete(STAFF)))
                .contains(new SaleRejection.HasCustomers());
        stored.participants.clear();
        stored.isTargetRelease = true;
        assertThat(stored.<Optional<SaleRejection>>change(it -> it.cancelling().delete(STAFF)))
                .contains(new SaleRejection.IsTargetRelease());
        stored.isTargetRelease = false;
        assertThat(stored.<Optional<SaleRejection>>change(it -> it.cancelling().delete(STAFF)))
                .isEmpty();

        assertThat(stored.sale.deletedAt()).isEqualTo(stored.now);
        assertThat(stored.sale.status()).isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void a_lost_allotment_is_requested_again_together_with_what_was_given_up() {
        var stored = StoredSale.open(SaleKind.RELEASE);
        stored.then(it -> it.planning().writeOff(1, "Dropped")).reduced();
        var reduction = stored.commands.getLast();
        stored.commands.clear();

        stored.then(it -> it.allotment().resendRequest());

        assertThat(stored.last(AllotStock.class).quantity()).isEqualTo(5);
        assertThat(stored.commands).hasSize(2).endsWith(reduction);
    }

    @Test
    void an_ended_allocation_resends_its_request_for_more_units() {
        var stored = StoredSale.open(SaleKind.ALLOCATION);
        stored.then(it -> it.planning().replan(StoredSale.plan(8))).ended();
        var request = stored.last(AllotStock.class);
        stored.commands.clear();

        assertThat(stored.whenDue().commands).containsExactly(request);
    }

    @Test
    void a_repeated_request_changes_only_the_due_time_of_a_sale() {
        var stored = StoredSale.planned(SaleKind.RELEASE);
        var before = stored.sale;

        assertThat(stored.whenDue().sale).isNotEqualTo(before);
        assertThat(stored.sale.withoutDueTime()).isNotNull().isEqualTo(before.withoutDueTime());
    }
}
