package com.winemall.order.sales.core.rules;

import static com.winemall.order.sales.core.rules.StoredSale.END;
import static com.winemall.order.sales.core.rules.StoredSale.ID;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.PRICE;
import static com.winemall.order.sales.core.rules.StoredSale.STAFF;
import static com.winemall.order.sales.core.rules.StoredSale.TITLE;
import static com.winemall.order.sales.core.rules.StoredSale.WINE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.order.SaleNotice.BallotWinReduced;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.sales.core.ballot.Ballot;
import com.winemall.order.sales.core.ballot.Ballot.Step;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotEntryRules;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.ballot.BallotStage;
import com.winemall.order.sales.core.ballot.WonOrder;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.settings.payment.OfferedMethod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/// The people are numbered by their places in the draw of the first wine, from 0.
class BallotTest {

    private static final Instant ENTRIES_END = NOON.plusSeconds(100);
    private static final Instant CLOSING = NOON.plusSeconds(200);
    private static final Instant DRAW = NOON.plusSeconds(300);
    private static final Beacon.Value ROUND = new Beacon.Value(7, "ab", "51");

    private final StoredSale records = StoredSale.planned(SaleKind.RELEASE);
    private final InMemoryBallotRecordRepository tables = records.ballot();
    private final List<Order> orders = new ArrayList<>();
    private final List<SaleNotice> notices = new ArrayList<>();
    private final List<SaleNotice> announcements = new ArrayList<>();
    private final List<CustomerId> people =
            IntStream.range(0, 6)
                    .mapToObj(i -> new CustomerId(new UUID(3, i)))
                    .sorted(
                            Comparator.comparing(it ->
                                    Lottery.hash(
                                            tables.lottery().secret()
                                                    + ":ab:"
                                                    + WINE
                                                    + ":"
                                                    + Lottery.hash(ID + ":" + it))))
                    .toList();

    private Offer offer;
    private int outcomesRead;
    private Integer winsMax;
    private Beacon.Round beacon = new Beacon.Round("c4", "key", "test", 0, 3, 7);

    @Test
    void lots_win_in_the_order_of_their_places_what_they_accept() {
        open(4);
        enter(0, false, 2);
        enter(1, false, 3);
        enter(2, false, 1);
        enter(3, true, 3);
        enter(4, true, 1);

        runTo(Step.SERVING);

        assertThat(ordered()).containsExactly("0:[2]", "2:[1]", "3:[1]");
        assertThat(tables.of(ID)).extracting(BallotLot::place).containsExactly(1, 2, 3, 4, 5);
        assertThat(tables.of(ID)).extracting(BallotLot::won).containsExactly(2, 0, 1, 1, 0);
        assertThat(notices)
                .extracting(SaleNotice::customerId)
                .containsExactlyInAnyOrder(people.get(1), people.get(4));
        assertThat(orders)
                .extracting(each -> each.terms().origin())
                .containsOnly(OrderOrigin.BALLOT);
    }

    @Test
    void the_ranking_ends_with_the_last_bottle_and_rewrites_no_lot_that_has_lost() {
        open(1);
        IntStream.range(0, 6).forEach(i -> enter(i, false, 1));
        runTo(Step.RANKING);
        var second = tables.of(ID).toList().get(1);

        step();

        assertThat(step().step()).isEqualTo(Step.ORDERING);
        assertThat(tables.lots.get(second.score())).isSameAs(second);
        assertThat(tables.of(ID)).extracting(BallotLot::place).containsExactly(1, 2, 3, 4, 5, 6);
    }

    @Test
    void both_files_are_chained_and_have_all_that_the_draw_depends_on() {
        winsMax = 1;
        open(2);
        var person = enter(0, true, 3).person();
        enter(1, true, 1);
        tables.former.add(people.get(1));

        runTo(Step.ORDERING);

        var start = Lottery.hash(ID.toString());
        var lottery = tables.lottery();
        var listHash = Lottery.hash(tables.list.getLast());
        assertThat(tables.list)
                .containsExactly(
                        json(
                                "{'person':'%s','units':[3],'acceptsFewer':true,'state':'ENTERED','previous':'%s'}"
                                        .formatted(person, start)),
                        json(
                                "{'pool':'%s','lots':1,'lotteryHash':'%s','items':[{'productId':'%s','quantity':2,'price':29000,'perCustomer':3,'writtenOff':0,'soldAtCounter':0}],'winsMax':1,'beacon':{'chainHash':'c4','round':7},'minimumBottles':4,'paymentSeconds':86400,'waysToPay':[],'drawAt':'%s','endsAt':'%s','closedAt':'%s','previous':'%s'}"
                                        .formatted(
                                                ID,
                                                lottery.hash(),
                                                WINE,
                                                DRAW,
                                                END,
                                                CLOSING,
                                                Lottery.hash(tables.list.getFirst()))));
        assertThat(tables.result)
                .containsExactly(
                        json(
                                "{'productId':'%s','place':1,'person':'%s','units':2,'previous':'%s'}"
                                        .formatted(WINE, person, start)),
                        json(
                                "{'pool':'%s','wins':1,'listHash':'%s','lotteryHash':'%s','lotterySecret':'%s','beacon':{'round':7,'randomness':'ab','signature':'51'},'previous':'%s'}"
                                        .formatted(
                                                ID,
                                                listHash,
                                                lottery.hash(),
                                                lottery.secret(),
                                                Lottery.hash(tables.result.getFirst()))));
        assertThat(tables.progress().list())
                .isEqualTo(
                        new Ballot.ClosedList(
                                listHash, CLOSING, 1, List.of(2), "signed " + listHash));
        assertThat(tables.lots).hasSize(1);
    }

    @Test
    void the_outcomes_are_linked_to_the_result_and_have_the_times_of_the_orders() {
        open(1);
        var person = enter(0, false, 1).person();
        runTo(Step.SERVING);
        var lapsedAt = records.now;

        lapse(0);

        var line =
                "{'at':'%s','event':'%s','productId':'%s','place':1,'person':'%s','units':1,'previous':'%s'}";
        assertThat(tables.outcomes)
                .containsExactly(
                        json(
                                line.formatted(
                                        orderOf(0).placement().at(),
                                        "ORDERED",
                                        WINE,
                                        person,
                                        Lottery.hash(tables.result.getLast()))),
                        json(
                                line.formatted(
                                        lapsedAt,
                                        "LAPSED",
                                        WINE,
                                        person,
                                        Lottery.hash(tables.outcomes.getFirst()))));
    }

    @Test
    void the_outcomes_follow_a_bottle_from_place_to_place_and_beyond_the_end() {
        open(1);
        IntStream.range(0, 6).forEach(i -> enter(i, false, 1));
        runTo(Step.SERVING);

        end(0, OrderStatus.CANCELLED, CancelReason.CUSTOMER_REQUEST);
        tables.former.addAll(people.subList(1, 3));
        end(1, OrderStatus.CANCELLED, CancelReason.CUSTOMER_REQUEST);
        end(3, OrderStatus.CANCELLED, CancelReason.INELIGIBLE);
        paid(4, 1, 0, 0, 0, 1);
        records.at(END);
        then(LockedOffer::handleDue);
        runTo(Step.DONE);
        end(4, OrderStatus.CANCELLED, CancelReason.OPERATOR);

        assertThat(newOutcomes())
                .containsExactly(
                        "ORDERED #1 1",
                        "CANCELLED #1 1 CUSTOMER",
                        "PASSED_ON #2 1",
                        "ORDERED #2 1",
                        "CANCELLED #2 1 SHOP ACCOUNT_DELETED",
                        "PASSED_ON #3 1",
                        "PASSED_OVER #3 1 ACCOUNT_DELETED",
                        "PASSED_ON #4 1",
                        "ORDERED #4 1",
                        "CANCELLED #4 1 SHOP INELIGIBLE",
                        "PASSED_ON #5 1",
                        "ORDERED #5 1",
                        "PAID #5 1",
                        "CLOSED 0 ENDED",
                        "CANCELLED #5 1 STAFF",
                        "SHELVED 1");
    }

    @Test
    void the_order_of_a_blocked_winner_does_not_count_as_lapsed() {
        open(1);
        IntStream.range(0, 2).forEach(i -> enter(i, false, 1));
        runTo(Step.SERVING);

        tables.blocked.add(people.getFirst());
        lapse(0);
        lapse(1);

        assertThat(newOutcomes()).contains("CANCELLED #1 1 SHOP ACCOUNT_BLOCKED", "LAPSED #2 1");
    }

    @Test
    void an_order_that_staff_have_touched_does_not_count_as_lapsed() {
        open(1);
        IntStream.range(0, 2).forEach(i -> enter(i, false, 1));
        runTo(Step.SERVING);

        follow(
                0,
                new WonOrder(
                        OrderStatus.TIMEOUT,
                        CancelReason.PAYMENT_TIMEOUT,
                        DRAW,
                        records.now,
                        1,
                        0,
                        0,
                        0,
                        0,
                        true,
                        null,
                        null));
        lapse(1);

        assertThat(newOutcomes()).contains("CANCELLED #1 1 SHOP STAFF_INVOLVED", "LAPSED #2 1");
    }

    @Test
    void a_part_of_an_order_is_published_and_passed_on_only_when_all_its_units_are_back() {
        open(3);
        enter(0, false, 3);
        enter(1, true, 3);
        runTo(Step.SERVING);
        paid(0, 3, 0, 0, 0, 3);
        assertThat(newOutcomes()).containsExactly("ORDERED #1 3", "PAID #1 3");

        paid(0, 1, 0, 1, 1, 2);
        assertThat(newOutcomes()).isEmpty();
        assertThat(orders).hasSize(1);

        paid(0, 0, 1, 2, 1, 1);
        assertThat(newOutcomes())
                .containsExactly(
                        "CANCELLED #1 2 STAFF",
                        "REFUNDED #1 1",
                        "WRITTEN_OFF 1",
                        "PASSED_ON #2 2",
                        "ORDERED #2 2");

        paid(0, 0, 0, 2, 1, 0);
        assertThat(newOutcomes()).containsExactly("ADDED 1");
    }

    @Test
    void each_unit_that_leaves_an_order_is_published_once_with_its_own_cause() {
        open(3);
        enter(0, false, 3);
        runTo(Step.SERVING);
        paid(0, 3, 0, 0, 0, 3);
        newOutcomes();

        paid(0, 2, 0, 1, 0, 2);
        paid(0, 1, 0, 1, 1, 1);
        paid(0, 0, 0, 1, 1, 0);

        assertThat(newOutcomes())
                .containsExactly(
                        "CANCELLED #1 1 STAFF", "REFUNDED #1 1", "CANCELLED #1 1 CUSTOMER");
    }

    @Test
    void an_order_that_lapses_after_staff_have_withdrawn_its_payment_is_cancelled_by_staff() {
        open(1);
        enter(0, false, 1);
        runTo(Step.SERVING);
        paid(0, 1, 0, 0, 0, 1);

        lapse(0);

        assertThat(newOutcomes()).endsWith("PAID #1 1", "CANCELLED #1 1 STAFF");
    }

    @Test
    void a_decision_is_published_in_the_transaction_that_makes_it() {
        open(1);
        enter(0, false, 1);
        runTo(Step.ORDERING);

        step();

        assertThat(ordered()).containsExactly("0:[1]");
        assertThat(newOutcomes()).containsExactly("ORDERED #1 1");
    }

    @Test
    void after_the_end_only_the_bottles_that_come_back_whole_are_shelved() {
        open(3);
        enter(0, false, 3);
        runTo(Step.SERVING);
        paid(0, 2, 1, 1, 0, 3);
        assertThat(command(OfferRules::close)).isEmpty();
        step();
        assertThat(newOutcomes()).endsWith("WRITTEN_OFF 1", "CLOSED 0 ENDED");

        records.wonOrders.put(
                orderOf(0).id(),
                new WonOrder(
                        OrderStatus.PREPARING,
                        null,
                        DRAW,
                        records.now,
                        0,
                        2,
                        3,
                        0,
                        2,
                        false,
                        null,
                        null));
        step();

        assertThat(newOutcomes())
                .containsExactly("CANCELLED #1 2 STAFF", "WRITTEN_OFF 1", "SHELVED 1");
    }

    @Test
    void the_outcomes_count_the_bottles_of_each_wine_separately() {
        open(1, 4);
        enter(0, false, 0, 3);
        runTo(Step.SERVING);
        paid(0, 2, 0, 0, 1, 2);

        assertThat(command(OfferRules::close)).isEmpty();
        step();

        assertThat(newOutcomes())
                .containsExactly(
                        "ORDERED #1 3",
                        "REFUNDED #1 1",
                        "PAID #1 2",
                        "CLOSED 0 ENDED",
                        "SHELVED 1",
                        "CLOSED 0 ENDED",
                        "SHELVED 2");
    }

    @Test
    void bottles_that_are_added_after_the_draw_are_published_and_go_to_the_next_lot() {
        open(1);
        enter(0, false, 1);
        enter(1, false, 2);
        runTo(Step.SERVING);

        then(it -> it.first().plan = it.first().plan.withQuantity(3));
        step();

        assertThat(newOutcomes()).containsExactly("ORDERED #1 1", "ADDED 2", "PASSED_ON #2 2");
    }

    @Test
    void a_bottle_that_is_written_off_just_before_the_end_is_not_shelved() {
        open(3);
        enter(0, false, 1);
        runTo(Step.SERVING);

        assertThat(writeOff(1)).isEmpty();
        assertThat(command(OfferRules::close)).isEmpty();
        step();

        assertThat(newOutcomes()).endsWith("WRITTEN_OFF 1", "CLOSED 0 ENDED", "SHELVED 1");
    }

    @Test
    void the_list_names_what_the_pos_has_sold_and_only_the_payment_methods_for_everyone() {
        var forClub = new OfferedMethod(PaymentMethod.AT_PICKUP, List.of(new UUID(4, 1)));
        open(4);
        assertThat(replan(paidWithin(null, OfferedMethod.toAll(PaymentMethod.PROVIDER), forClub)))
                .isEmpty();
        then(it -> it.first().shrinkage = it.first().shrinkage.soldAtPos(1));

        runTo(Step.LISTED);

        assertThat(tables.list.getLast())
                .contains(
                        json("'quantity':3"),
                        json("'soldAtCounter':1"),
                        json("'waysToPay':['PROVIDER']"));
    }

    @Test
    void the_outcomes_have_the_bottles_that_are_lost_or_cancelled_after_the_closing() {
        open(6);
        enter(0, false, 1);
        enter(1, true, 3);
        enter(2, false, 1);
        assertThat(writeOff(1)).isEmpty();
        runTo(Step.LISTED);
        assertThat(writeOff(1)).isEmpty();
        then(it -> it.first().shrinkage = it.first().shrinkage.soldAtPos(1));
        runTo(Step.SERVING);
        assertThat(newOutcomes())
                .containsSubsequence(
                        "WRITTEN_OFF 1",
                        "SOLD_AT_COUNTER 1",
                        "TAKEN_BACK #3 1",
                        "TAKEN_BACK #2 1",
                        "ORDERED #2 2")
                .contains("ORDERED #1 1")
                .hasSize(6);

        then(it -> it.rules().cancel("Corked."));
        end(1, OrderStatus.CANCELLED, CancelReason.OPERATOR);

        assertThat(newOutcomes())
                .containsExactly("CANCELLED #2 2 STAFF", "CLOSED 0 CALLED_OFF", "SHELVED 2");
    }

    @Test
    void each_entrant_gets_the_signed_hash_once_when_the_list_closes_and_one_page_at_a_time() {
        open(1);
        IntStream.range(0, 5).forEach(i -> enter(i, false, 1));
        runTo(Step.LISTED);

        step();
        ballot(LockedBallot::handleDue);
        assertThat(announcements).hasSize(2);
        step();
        step();
        assertThat(step().dueAt()).isEqualTo(DRAW);
        assertThat(announcements).hasSize(5);

        runTo(Step.SERVING);
        var hash = Lottery.hash(tables.list.getLast());
        assertThat(announcements)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("at")
                .containsExactlyInAnyOrderElementsOf(
                        people.stream()
                                .limit(5)
                                .map(it ->
                                        new SaleNotice.BallotListed(
                                                ID,
                                                it,
                                                0,
                                                "Rare",
                                                hash,
                                                DRAW,
                                                "signed " + hash,
                                                CLOSING))
                                .toList());
    }

    @Test
    void all_that_a_person_wins_is_one_order_also_without_a_beacon() {
        beacon = null;
        open(3, 3, 3);
        enter(0, false, 1, 0, 2);
        runTo(Step.SCORING);
        assertThat(stage()).isEqualTo(BallotStage.DRAWING);

        runTo(Step.SERVING);

        assertThat(ordered()).containsExactly("0:[1, 2]");
        assertThat(tables.lots).hasSize(2);
        assertThat(tables.created).isOne();
        assertThat(tables.list.getLast() + tables.result.getLast())
                .doesNotContain("beacon", "winsMax");
    }

    @Test
    void a_winner_who_later_gets_another_wine_has_only_that_wine_in_the_second_order() {
        open(1, 2);
        enter(0, false, 1, 0);
        enter(1, false, 1, 2);
        runTo(Step.SERVING);

        lapse(0);

        assertThat(ordered()).containsExactly("0:[1]", "1:[1]", "1:[2]");
    }

    @Test
    void a_win_counts_towards_the_limit_even_if_it_is_not_paid() {
        winsMax = 1;
        open(1, 3);
        enter(0, false, 1, 1);
        enter(1, false, 1, 2);
        enter(2, false, 1, 0);
        runTo(Step.SERVING);
        assertThat(ordered()).containsExactly("0:[1]", "1:[2]");

        lapse(1);
        lapse(0);

        assertThat(ordered()).containsExactly("0:[1]", "1:[2]", "2:[1]");
        assertThat(newOutcomes())
                .endsWith("PASSED_OVER #2 0 WINS_MAX", "PASSED_ON #3 1", "ORDERED #3 1");
    }

    @Test
    void a_lot_keeps_its_place_until_enough_units_are_back() {
        open(2);
        enter(0, false, 1);
        enter(1, false, 1);
        enter(2, false, 2);
        enter(3, false, 2);
        runTo(Step.SERVING);

        lapse(0);
        assertThat(orders).hasSize(2);
        assertThat(tables.progress().unallocatable()).containsExactly(1);
        lapse(1);
        assertThat(ordered()).containsExactly("0:[1]", "1:[1]", "2:[2]");

        records.at(END);
        lapse(2);
        assertThat(orders).hasSize(3);
        records.hasUndecidedOrders = true;
        then(LockedOffer::handleDue);
        assertThat(offer.first().status()).isEqualTo(SaleStatus.SETTLED);
        records.hasUndecidedOrders = false;
        runTo(Step.DONE);
        then(LockedOffer::handleDue);
        assertThat(offer.first().status()).isEqualTo(SaleStatus.RETURNING);
    }

    @Test
    void bottles_lost_after_the_closing_change_the_last_orders_but_not_the_result() {
        open(6);
        enter(0, false, 1);
        enter(1, true, 3);
        enter(2, false, 2);
        runTo(Step.LISTED);
        assertThat(writeOff(3)).isEmpty();

        runTo(Step.SERVING);

        assertThat(tables.of(ID)).extracting(BallotLot::won).containsExactly(1, 3, 2);
        assertThat(ordered()).containsExactly("0:[1]", "1:[2]");
        assertThat(writeOff(1)).contains(new SaleRejection.LessThanPromised(3));
        lapse(0);
        assertThat(writeOff(1)).isEmpty();
    }

    @Test
    void what_the_pos_has_sold_goes_to_no_next_lot() {
        open(3);
        enter(0, false, 2);
        enter(1, false, 2);
        runTo(Step.SERVING);

        then(it -> {
            it.first().shrinkage = it.first().shrinkage.soldAtPos(2);
            it.first().advanceWhileOpen();
        });
        lapse(0);

        assertThat(offer.first().plan().quantity()).isEqualTo(2);
        assertThat(orders).hasSize(1);
    }

    @Test
    void excluded_entries_and_deleted_accounts_get_no_orders() {
        open(1);
        var person = enter(0, false, 1).person();
        tables.entries.put(
                person,
                new BallotEntry(
                        people.getFirst(),
                        person,
                        List.of(1),
                        false,
                        new BallotEntry.Exclusion("Same card", NOON)));
        enter(1, false, 1);
        enter(2, false, 1);
        runTo(Step.LISTED);
        tables.former.add(people.get(1));

        runTo(Step.SERVING);

        assertThat(tables.list)
                .filteredOn(it -> it.contains("EXCLUDED"))
                .singleElement()
                .asString()
                .contains(json("'state':'EXCLUDED','excludedAt':'%s'".formatted(NOON)))
                .doesNotContain("Same card");
        assertThat(tables.of(ID)).extracting(BallotLot::won).containsExactly(1, 0);
        assertThat(ordered()).containsExactly("2:[1]");
        assertThat(notices)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("at")
                .containsExactly(
                        new SaleNotice.BallotLost(
                                ID, people.getFirst(), 0, "Rare", END, true, DRAW, TITLE));
    }

    @Test
    void the_others_are_notified_after_the_winners_and_one_page_at_a_time() {
        open(1);
        IntStream.range(0, 5).forEach(i -> enter(i, false, 2));
        runTo(Step.NOTIFYING);
        records.hasUndecidedOrders = true;
        step();
        records.hasUndecidedOrders = false;
        tables.hasUnnotifiedWinners = true;
        step();
        assertThat(notices).isEmpty();
        tables.hasUnnotifiedWinners = false;

        step();
        ballot(LockedBallot::handleDue);

        assertThat(notices).hasSize(2);
    }

    @Test
    void the_draw_waits_for_its_time_and_for_the_beacon_even_beyond_the_end() {
        plan(1);
        assertThat(stage()).isEqualTo(BallotStage.PLANNED);
        allot();
        assertThat(stage()).isEqualTo(BallotStage.ENTERING);
        enter(0, false, 1);
        assertThat(ballot(it -> it.receive(ROUND)).beacon()).isNull();
        records.at(ENTRIES_END);
        assertThat(stage()).isEqualTo(BallotStage.REVIEW);
        runTo(Step.LISTED);
        step();
        assertThat(stage()).isEqualTo(BallotStage.LISTED);

        records.at(END);
        then(LockedOffer::handleDue);
        assertThat(ballot(LockedBallot::handleDue).dueAt()).isEqualTo(END.plusSeconds(5));

        assertThat(stage()).isEqualTo(BallotStage.AWAITING_BEACON);
        assertThat(offer.first().plan().endsAt()).isEqualTo(END.plusSeconds(3_300));
        runTo(Step.ORDERING);
        assertThat(stage()).isEqualTo(BallotStage.DRAWING);
        runTo(Step.NOTIFYING);
        assertThat(stage()).isEqualTo(BallotStage.DRAWN);
        assertThat(ordered()).containsExactly("0:[1]");
    }

    @Test
    void a_postponed_step_comes_no_earlier_than_planned() {
        beacon = null;
        open(1);
        assertThat(ballot(LockedBallot::postpone).dueAt()).isEqualTo(NOON.plusSeconds(5));
        assertThat(step().step()).isEqualTo(Step.ENTERING);
        runTo(Step.LISTED);
        ballot(LockedBallot::postpone);
        assertThat(step().step()).isEqualTo(Step.LISTED);
    }

    @Test
    void closed_days_after_the_draw_move_the_end_of_all_wines_once() {
        open(1, 1);
        records.closedDays =
                new ClosedDays(List.of(ClosedDays.Period.holiday(CLOSING, DRAW.plusSeconds(60))));

        runTo(Step.SERVING);

        assertThat(offer.items())
                .extracting(it -> it.plan().endsAt())
                .containsOnly(END.plusSeconds(60));
    }

    @Test
    void a_wine_that_is_cancelled_after_the_closing_is_drawn_but_not_sold() {
        open(3, 1);
        enter(0, false, 2, 1);
        enter(1, false, 1, 0);
        runTo(Step.LISTED);
        then(it -> it.rules().cancel(ID, "Corked."));

        runTo(Step.SERVING);

        assertThat(tables.result).hasSize(4);
        assertThat(ordered()).containsExactly("0:[1]");
        assertThat(notices).isEmpty();
    }

    @Test
    void a_ballot_without_bottles_publishes_no_list() {
        plan(1);
        assertThat(step().dueAt()).isEqualTo(CLOSING.plusSeconds(5));
        assertThat(command(OfferRules::close)).isEmpty();

        assertThat(step().step()).isEqualTo(Step.DONE);
        assertThat(tables.list).isEmpty();
        assertThat(command(it -> it.delete(STAFF))).isEmpty();
    }

    @Test
    void a_ballot_with_entrants_can_be_closed_only_after_its_draw() {
        open(1);
        records.participants.add(people.getFirst());
        assertThat(command(OfferRules::close)).isPresent();
        runTo(Step.NOTIFYING);
        assertThat(command(OfferRules::close)).isEmpty();
    }

    @Test
    void only_the_end_and_the_quantity_change_after_the_opening() {
        plan(2);
        var early = offer.first().plan().between(NOON.minusSeconds(1), END);
        assertThat(replan(early)).isEmpty();
        command(OfferRules::open);
        assertThat(offer.first().opensAt()).isEqualTo(records.now);
        allot();
        var longer = early.between(early.startsAt(), END.plusSeconds(9));

        assertThat(replan(early.between(NOON, END))).isPresent();
        assertThat(replan(longer)).isEmpty();
        assertThat(replan(early.withQuantity(3))).isEmpty();

        assertThat(offer.first().plan()).isEqualTo(longer.orPayableWithin(records.timeToPay));
        assertThat(offer.first().growsTo()).isEqualTo(3);
    }

    @Test
    void an_entry_keeps_to_the_limit_and_to_a_minimum_that_can_be_met() {
        plan(5, 1);
        assertThat(checkEntry(1, 3, 1)).contains(new SaleRejection.NotOpen(NOON));
        allot();

        assertThat(checkEntry(1, 3, 1)).isEmpty();
        assertThat(checkEntry(2, 2, 0)).isEmpty();
        assertThat(checkEntry(1, 4, 0)).contains(new SaleRejection.MoreThanTheShare(WINE, 3));
        assertThat(checkEntry(1, 2, 3)).contains(new SaleRejection.FewerThanTheMinimum(4));

        then(it -> it.rules().cancel(ID, "Corked."));
        assertThat(checkEntry(1, 0, 1)).isEmpty();
        assertThat(checkEntry(1, 3, 1)).contains(new SaleRejection.Ended(NOON));
    }

    @Test
    void nothing_changes_after_its_time_or_once_the_list_is_being_written() {
        open(5);
        assertThat(rulesAt(ENTRIES_END).checkOpen()).contains(new SaleRejection.Ended(ENTRIES_END));
        assertThat(rulesAt(ENTRIES_END).checkReadmission()).isEmpty();
        assertThat(rulesAt(CLOSING).checkReadmission()).isPresent();

        runTo(Step.LISTING);

        assertThat(rulesAt(NOON).checkEntry(List.of(3), _ -> 1)).isPresent();
        assertThat(rulesAt(NOON).checkReadmission()).isPresent();
        assertThat(rulesAt(NOON.minus(Duration.ofDays(1))).checkExclusion()).isPresent();
    }

    @Test
    void exclusions_end_while_their_customers_can_still_object() {
        open(5);
        var last = CLOSING.minus(Duration.ofHours(1));
        var dayLater = ENTRIES_END.plus(Duration.ofDays(1));

        assertThat(rulesAt(last.minusSeconds(1)).checkExclusion()).isEmpty();
        assertThat(rulesAt(last).checkExclusion()).isPresent();
        assertThat(new BallotTerms(ENTRIES_END, dayLater, dayLater, null, null).exclusionsUntil())
                .isEqualTo(ENTRIES_END.plus(Duration.ofHours(12)));
    }

    @Test
    void from_the_first_entry_on_the_terms_change_only_in_the_entrants_favour() {
        var online = OfferedMethod.toAll(PaymentMethod.PROVIDER);
        var forClub = new OfferedMethod(PaymentMethod.AT_PICKUP, List.of(new UUID(4, 1)));
        var forAll = OfferedMethod.toAll(PaymentMethod.AT_PICKUP);
        open(4);
        assertThat(replan(paidWithin(Duration.ofHours(3), online, forClub).withQuantity(3)))
                .isEmpty();
        enter(0, false, 1);
        var promised = offer.first().plan();

        assertThat(worsenedBy(paidWithin(Duration.ofSeconds(5), online, forClub)))
                .isEqualTo("paymentWindow");
        assertThat(worsenedBy(paidWithin(Duration.ofHours(3), online))).isEqualTo("paymentMethods");
        assertThat(worsenedBy(promised.between(NOON, END.minusSeconds(1)))).isEqualTo("endsAt");
        assertThat(worsenedBy(promised.withQuantity(1))).isEqualTo("quantity");
        assertThat(offer.first().plan()).isEqualTo(promised);

        assertThat(replan(paidWithin(Duration.ofHours(4), online, forAll))).isEmpty();
        assertThat(worsenedBy(paidWithin(Duration.ofHours(4), online, forClub)))
                .isEqualTo("paymentMethods");
        assertThat(writeOff(1)).isEmpty();
        runTo(Step.LISTED);
        assertThat(tables.list.getLast())
                .contains(
                        json("'quantity':2,'price':29000,'perCustomer':3,'writtenOff':1"),
                        json("'paymentSeconds':14400,'waysToPay':['PROVIDER','AT_PICKUP']"));
        assertThat(worsenedBy(offer.first().plan().withQuantity(1))).isEqualTo("quantity");
        assertThat(replan(paidWithin(null))).isEmpty();
        assertThat(worsenedBy(paidWithin(null, online))).isEqualTo("paymentMethods");
    }

    @Test
    void the_shops_setting_cannot_shorten_the_time_to_pay_of_an_open_ballot() {
        open(1);
        enter(0, false, 1);

        records.timeToPay = Duration.ofMinutes(1);

        assertThat(worsenedBy(paidWithin(null))).isEqualTo("paymentWindow");
        runTo(Step.SERVING);
        assertThat(orders)
                .extracting(each -> each.terms().unattendedPaymentWindow())
                .containsExactly(Duration.ofDays(1));
    }

    @Test
    void a_ballot_cannot_be_closed_while_a_lot_waits_for_a_bottle_that_may_come_back() {
        open(1);
        enter(0, false, 1);
        enter(1, false, 1);
        runTo(Step.SERVING);
        assertThat(command(OfferRules::close)).isPresent();

        records.wonOrders.put(
                orderOf(0).id(),
                new WonOrder(
                        OrderStatus.CANCELLED,
                        CancelReason.OPERATOR,
                        DRAW,
                        DRAW,
                        1,
                        0,
                        0,
                        0,
                        0,
                        false,
                        null,
                        null));
        for (int i = 0; i < 10 && orders.size() < 2; i++) {
            assertThat(command(OfferRules::close)).as("the next lot has no order yet").isPresent();
            step();
        }

        assertThat(ordered()).containsExactly("0:[1]", "1:[1]");
        assertThat(command(OfferRules::close)).isEmpty();
    }

    @Test
    void winners_whose_bottles_are_lost_are_notified_of_the_loss_and_not_of_a_lost_draw() {
        open(4);
        enter(0, true, 2);
        enter(1, false, 1);
        enter(2, false, 1);
        enter(3, false, 1);
        runTo(Step.LISTED);

        assertThat(writeOff(2)).isEmpty();
        then(it -> {
            it.first().shrinkage = it.first().shrinkage.soldAtPos(1);
            it.first().advanceWhileOpen();
        });
        runTo(Step.SERVING);

        assertThat(ordered()).containsExactly("0:[1]");
        assertThat(notices)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("at")
                .containsExactlyInAnyOrder(
                        new BallotWinReduced(ID, people.get(0), 1, "Rare", true, END, DRAW, TITLE),
                        new BallotWinReduced(ID, people.get(1), 1, "Rare", false, END, DRAW, TITLE),
                        new BallotWinReduced(ID, people.get(2), 1, "Rare", false, END, DRAW, TITLE),
                        new SaleNotice.BallotLost(
                                ID, people.get(3), 0, "Rare", END, false, DRAW, TITLE));
    }

    private SalePlan paidWithin(Duration window, OfferedMethod... methods) {
        var plan = offer.first().plan();
        return new SalePlan(
                plan.name(),
                WINE,
                plan.quantity(),
                PRICE,
                NOON,
                END,
                3,
                false,
                null,
                List.of(),
                window,
                Safeguards.NONE,
                null,
                List.of(methods),
                4,
                plan.ballot());
    }

    /// Returns the term because of which the plan is rejected.
    private String worsenedBy(SalePlan next) {
        return ((SaleRejection.AgainstEntrants) replan(next).orElseThrow()).term();
    }

    /// A person can request three units of each wine, and has to request four bottles.
    private void plan(int... quantities) {
        var terms = new BallotTerms(ENTRIES_END, CLOSING, DRAW, winsMax, beacon);
        List<Sale> items = new ArrayList<>();
        for (int i = 0; i < quantities.length; i++) {
            var plan =
                    new SalePlan(
                            "Rare",
                            new ProductId(new UUID(2, 1 + i)),
                            quantities[i],
                            PRICE,
                            NOON,
                            END,
                            3,
                            false,
                            null,
                            List.of(),
                            null,
                            Safeguards.NONE,
                            null,
                            List.of(),
                            4,
                            terms);
            items.add(
                    Sale.planned(
                            new SaleId(new UUID(1, 1 + i)),
                            new Sale.Item(ID, i),
                            SaleKind.BALLOT,
                            plan,
                            Leftover.FOR_SALE,
                            records.now));
        }
        offer = new Offer(items);
        then(it -> it.items().forEach(LockedSale::schedule));
    }

    private void allot() {
        records.at(NOON);
        then(it ->
                it.items()
                        .forEach(item -> {
                            item.handleDue();
                            var requested = item.effects.commands().getLast().commandId();
                            item.allotment()
                                    .apply(
                                            new AllotmentReply.StockAllotted(
                                                    requested,
                                                    item.id,
                                                    item.plan.quantity(),
                                                    PRICE,
                                                    TITLE,
                                                    null));
                        }));
    }

    private void open(int... quantities) {
        plan(quantities);
        allot();
    }

    private BallotEntry enter(int person, boolean acceptsFewer, Integer... units) {
        var entry = BallotEntry.of(ID, people.get(person), List.of(units), acceptsFewer);
        tables.entries.put(entry.person(), entry);
        records.participants.add(entry.customerId());
        return entry;
    }

    private void runTo(Step requested) {
        for (int i = 0; i < 100 && tables.progress().step() != requested; i++) {
            if (stage() == BallotStage.AWAITING_BEACON) {
                ballot(it -> it.receive(ROUND));
            }
            step();
        }
        assertThat(tables.progress().step()).isEqualTo(requested);
    }

    private Ballot step() {
        var due = Objects.requireNonNullElse(tables.progress().dueAt(), CLOSING);
        records.at(due.isAfter(records.now) ? due : records.now);
        return ballot(LockedBallot::handleDue);
    }

    /// Ends the person's order, and lets the ballot hand its units out.
    private void lapse(int person) {
        end(person, OrderStatus.TIMEOUT, CancelReason.PAYMENT_TIMEOUT);
        assertThat(tables.progress().dueAt()).isAfter(records.now);
    }

    private void end(int person, OrderStatus status, CancelReason reason) {
        int units = orderOf(person).lines().getFirst().quantity();
        follow(
                person,
                new WonOrder(
                        status, reason, DRAW, records.now, units, 0, 0, 0, 0, false, null, null));
    }

    /// Changes the person's paid order, whose other units are back unless it still `keeps` them.
    private void paid(
            int person,
            int units,
            int writtenOff,
            int removedByShop,
            int refundedOnRequest,
            int keeps) {
        follow(
                person,
                new WonOrder(
                        OrderStatus.PREPARING,
                        null,
                        DRAW,
                        records.now,
                        units,
                        writtenOff,
                        removedByShop,
                        refundedOnRequest,
                        keeps,
                        false,
                        null,
                        null));
    }

    private void follow(int person, WonOrder changed) {
        records.wonOrders.put(orderOf(person).id(), changed);
        IntStream.range(0, 5).forEach(_ -> step());
    }

    private Order orderOf(int person) {
        return orders.stream()
                .filter(it -> it.customerId().equals(people.get(person)))
                .findAny()
                .orElseThrow();
    }

    /// Returns the event, the place, the units, and any author or reason of each line that was
    /// added to the outcomes since the last call.
    private List<String> newOutcomes() {
        var lines =
                tables.outcomes.stream()
                        .skip(outcomesRead)
                        .map(JsonMapper.shared()::readTree)
                        .toList();
        outcomesRead += lines.size();
        return lines.stream()
                .map(line ->
                        Stream.of("event", "place", "units", "by", "reason")
                                .filter(line::has)
                                .map(it ->
                                        (it.equals("place") ? "#" : "") + line.get(it).asString())
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    /// Returns the person and the units of each order.
    private List<String> ordered() {
        return orders.stream()
                .map(it ->
                        people.indexOf(it.customerId())
                                + ":"
                                + it.lines().stream().map(LineItem::quantity).toList())
                .sorted()
                .toList();
    }

    private BallotStage stage() {
        return tables.progress().stage(offer, records.now);
    }

    private BallotEntryRules rulesAt(Instant time) {
        return new BallotEntryRules(offer, tables.progress(), time);
    }

    private Optional<SaleRejection> checkEntry(int packSize, Integer... units) {
        return rulesAt(records.now).checkEntry(List.of(units), _ -> packSize);
    }

    private Optional<SaleRejection> writeOff(int units) {
        return change(it -> it.first().planning().writeOff(units, "Dropped"));
    }

    private Optional<SaleRejection> replan(SalePlan next) {
        return change(it -> it.first().planning().replan(next));
    }

    private Optional<SaleRejection> command(Function<OfferRules, Optional<SaleRejection>> rule) {
        return change(it -> rule.apply(it.rules()));
    }

    private Ballot ballot(Function<LockedBallot, Ballot> rule) {
        var sizes = new LockedBallot.PageSizes(2, 2, 2, 2);
        return change(it -> rule.apply(new LockedBallot(it, sizes, (_, hash) -> "signed " + hash)));
    }

    private void then(Consumer<LockedOffer> rule) {
        change(it -> {
            rule.accept(it);
            return it;
        });
    }

    private <R> R change(Function<LockedOffer, R> rule) {
        var locked = new LockedOffer(offer, _ -> records, records.context());
        var result = rule.apply(locked);
        locked.finish();
        offer = locked.current();
        orders.addAll(locked.first().effects.placedOrders());
        for (var notice : locked.first().effects.notices()) {
            (notice instanceof SaleNotice.BallotListed ? announcements : notices).add(notice);
        }
        return result;
    }

    private static String json(String withSingleQuotes) {
        return withSingleQuotes.replace('\'', '"');
    }
}
