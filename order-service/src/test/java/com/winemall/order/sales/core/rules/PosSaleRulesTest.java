package com.winemall.order.sales.core.rules;

import static com.winemall.order.sales.core.rules.StoredSale.ID;
import static com.winemall.order.sales.core.rules.StoredSale.KIM;
import static com.winemall.order.sales.core.rules.StoredSale.LEE;
import static com.winemall.order.sales.core.rules.StoredSale.open;
import static com.winemall.order.sales.core.rules.StoredSale.planned;
import static com.winemall.order.sales.core.sale.SaleKind.ALLOCATION;
import static com.winemall.order.sales.core.sale.SaleKind.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.reply.AllotmentReply.AllotmentSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.EarmarkSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.LockedShare;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PosSaleRulesTest {

    @Test
    void a_planned_release_opens_with_the_bottles_that_are_left() {
        var stored = planned(RELEASE).earmarked(5);
        var id = stored.last(EarmarkStock.class).commandId();

        stored.then(it -> it.allotment().apply(new EarmarkSoldAtPos(id, ID, 3, 3)));
        stored.then(it -> it.allotment().apply(new EarmarkSoldAtPos(id, ID, 4, 4)));

        assertThat(stored.sale.available()).isEqualTo(3);
        assertThat(stored.earmarked(3).whenDue().last(AllotStock.class).quantity()).isEqualTo(3);
    }

    @Test
    void a_release_loses_each_unit_once_and_can_still_shrink() {
        var stored = taken(taken(taken(open(RELEASE), 2), 2), 1);

        stored.then(it -> it.planning().writeOff(1, "Dropped")).reduced();

        assertThat(stored.pool).filteredOn(it -> it.startsWith("cut")).containsExactly("cut by 2");
        assertThat(stored.sale.plan().quantity()).isEqualTo(2);
        assertThat(stored.sale.awaitsUnits()).isFalse();
    }

    @Test
    void a_report_that_overtakes_the_allotment_counts_when_the_sale_opens() {
        var stored = taken(planned(RELEASE).earmarked(5).whenDue(), 1).allotted();

        assertThat(stored.sale.plan().quantity()).isEqualTo(4);
    }

    @Test
    void an_allocation_reports_its_promises_and_lowers_the_last_share_only_if_it_must() {
        var stored = open(ALLOCATION);
        var promise =
                stored.change(it -> {
                    it.list().replace(new TreeMap<>(Map.of(KIM, 2, LEE, 2)), StoredSale.STAFF);
                    return (PromiseAllotment) it.allotment().promise().orElseThrow();
                });
        stored.notices.clear();

        assertThat(promise.quantity()).isEqualTo(4);
        assertThat(taken(stored, 1).notices).isEmpty();
        assertThat(taken(stored, 2).shares.values())
                .extracting(Share::quantity)
                .containsExactly(2, 1);
        assertThat(stored.notices).extracting(SaleNotice::customerId).containsExactly(LEE);
    }

    @Test
    void an_ordered_share_is_lowered_when_its_order_has_ended() {
        var stored = open(ALLOCATION).promising(5);
        stored.changeShare(KIM, it -> it.take(Map.of(StoredSale.ID, 5), null));
        assertThat(taken(stored, 1).sale.plan().quantity()).isEqualTo(5);

        stored.states.put(stored.orders.getFirst().id(), AllocationOrder.State.ENDED);

        assertThat(stored.whenDue().sale.plan().quantity()).isEqualTo(4);
        assertThat(stored.shares.get(KIM).quantity()).isEqualTo(4);
    }

    @Test
    void a_declined_share_is_lowered_before_the_last_one() {
        var stored = open(ALLOCATION);
        stored.list(Map.of(KIM, 3, LEE, 2));
        stored.changeShare(KIM, LockedShare::decline);

        assertThat(taken(stored, 1).shares.values()).map(Share::quantity).containsExactly(2, 2);
    }

    @Test
    void the_log_has_a_new_quantity_only_when_the_units_have_left_the_plan() {
        var stored = open(ALLOCATION).promising(5);
        stored.changeShare(KIM, it -> it.take(Map.of(ID, 5), null));
        stored.log.removeIf(it -> it.action() == AllocationLogEntry.Action.ALLOTTED);

        taken(stored, 2).states.put(stored.orders.getFirst().id(), AllocationOrder.State.ENDED);

        assertThat(stored.whenDue().log)
                .filteredOn(it -> it.action() == AllocationLogEntry.Action.ALLOTTED)
                .map(AllocationLogEntry::quantity)
                .containsExactly(3);
    }

    @Test
    void a_planned_allocation_whose_list_needs_the_bottles_requests_them_again() {
        var stored = planned(ALLOCATION).promising(5);
        var id = stored.last(EarmarkStock.class).commandId();

        stored.then(it -> it.allotment().apply(new EarmarkSoldAtPos(id, ID, 3, 3)));

        assertThat(stored.last(EarmarkStock.class).quantity()).isEqualTo(5);
        assertThat(stored.last(EarmarkStock.class).commandId()).isNotEqualTo(id);
    }

    @Test
    void a_release_that_is_growing_does_not_get_the_sold_units_back() {
        var stored = open(RELEASE).then(it -> it.planning().replan(StoredSale.plan(8)));

        assertThat(taken(stored, 2).sale.growsTo()).isEqualTo(6);
        assertThat(stored.allotted().sale.plan().quantity()).isEqualTo(6);
    }

    @Test
    void an_ended_allocation_that_awaits_a_payment_loses_its_free_units_at_once() {
        var stored = open(ALLOCATION).promising(2);
        stored.changeShare(KIM, it -> it.take(Map.of(ID, 2), null));

        assertThat(taken(stored.ended(), 3).sale)
                .extracting(Sale::status, it -> it.plan().quantity())
                .containsExactly(SaleStatus.SETTLED, 2);
    }

    @Test
    void a_leftover_is_kept_for_staff_until_the_pos_has_sold_all_of_it() {
        var forStaff = new Leftover(Leftover.Destination.STAFF, null, null);
        var stored = open(ALLOCATION).then(it -> it.closing().choose(forStaff)).ended();

        assertThat(taken(stored, 4).sale.status()).isEqualTo(SaleStatus.KEPT);
        assertThat(taken(stored, 5).sale.status()).isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void the_share_of_a_former_customer_is_lowered_before_the_last_one() {
        var stored = open(ALLOCATION);
        stored.list(Map.of(KIM, 3, LEE, 2));
        stored.shares.put(KIM, stored.shares.get(KIM).ofFormerCustomer());

        assertThat(taken(stored, 1).shares.values()).map(Share::quantity).containsExactly(2, 2);
    }

    @Test
    void a_duplicate_report_is_ignored_while_its_units_are_still_in_an_order() {
        var stored = open(ALLOCATION).promising(5);
        stored.changeShare(KIM, it -> it.take(Map.of(ID, 5), null));
        var again = new AllotmentSoldAtPos(new CommandId("taken"), ID, 2);

        boolean isApplied = taken(stored, 2).change(it -> it.allotment().apply(again));

        assertThat(isApplied).isFalse();
    }

    @Test
    void a_release_that_cannot_grow_does_not_count_the_sold_units_as_available() {
        var stored = taken(open(RELEASE), 2).then(it -> it.planning().replan(StoredSale.plan(8)));

        assertThat(stored.rejected(6).sale.available()).isEqualTo(4);
        assertThat(stored.sale.dueAt()).isEqualTo(StoredSale.END);
    }

    @Test
    void a_release_gets_a_voided_unit_back_once_even_if_that_report_comes_first() {
        var stored = restored(taken(restored(open(RELEASE), 6), 2), 6);

        assertThat(stored.sale.plan().quantity()).isEqualTo(4);
    }

    @Test
    void a_leftover_that_is_kept_for_staff_gets_a_voided_unit_back() {
        var forStaff = new Leftover(Leftover.Destination.STAFF, null, null);
        var stored = open(ALLOCATION).then(it -> it.closing().choose(forStaff)).ended();

        assertThat(restored(taken(stored, 4), 6).sale)
                .extracting(Sale::status, it -> it.plan().quantity())
                .containsExactly(SaleStatus.KEPT, 2);
    }

    private static StoredSale restored(StoredSale stored, int everGranted) {
        var reply = new StockAllotted(new CommandId("restored"), ID, everGranted, 1, null, null);
        return stored.then(it -> it.allotment().apply(reply));
    }

    private static StoredSale taken(StoredSale stored, int inAll) {
        return stored.then(it ->
                it.allotment().apply(new AllotmentSoldAtPos(new CommandId("taken"), ID, inAll)));
    }
}
