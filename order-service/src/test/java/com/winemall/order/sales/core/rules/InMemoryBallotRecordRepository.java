package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.order.sales.core.ballot.Ballot;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotFileKind;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.ballot.BallotRecordRepository;
import com.winemall.order.sales.core.ballot.LotOutcome;
import com.winemall.order.sales.core.ballot.OutcomeFile;
import com.winemall.order.sales.core.ballot.WonOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables of a ballot in memory. The simulation extends this class, through the test jar.
public class InMemoryBallotRecordRepository implements BallotRecordRepository {

    public final NavigableMap<String, BallotEntry> entries = new TreeMap<>();
    public final NavigableMap<String, BallotLot> lots = new TreeMap<>();
    public final Set<CustomerId> former = new HashSet<>();
    public final Set<CustomerId> blocked = new HashSet<>();
    public final List<String> list = new ArrayList<>();
    public final List<String> result = new ArrayList<>();
    public final List<String> outcomes = new ArrayList<>();
    boolean hasUnnotifiedWinners;
    int created;

    private final Map<String, LotOutcome> lotOutcomes = new HashMap<>();
    private final Function<BallotLot, WonOrder> orderOf;
    private OutcomeFile outcomeFile;
    private Ballot progress = Ballot.NEW;

    public InMemoryBallotRecordRepository(Function<BallotLot, WonOrder> orderOf) {
        this.orderOf = orderOf;
    }

    @Override
    public void create() {
        created++;
    }

    @Override
    public boolean hasUnnotifiedWinners(Instant since) {
        return hasUnnotifiedWinners;
    }

    @Override
    public Lottery lottery() {
        return new Lottery("5e".repeat(32));
    }

    @Override
    public Ballot progress() {
        return progress;
    }

    @Override
    public void store(Ballot next) {
        progress = next;
    }

    @Override
    public List<BallotEntry> entries(String afterPerson, int max) {
        return entries.tailMap(afterPerson, false).values().stream().limit(max).toList();
    }

    @Override
    public Set<CustomerId> findDeleted(Collection<CustomerId> among) {
        return among.stream().filter(former::contains).collect(Collectors.toSet());
    }

    @Override
    public boolean wasBlockedSince(CustomerId customer, Instant time) {
        return blocked.contains(customer);
    }

    @Override
    public void cancelEntries(Set<CustomerId> customers) {
        entries.values().removeIf(it -> customers.contains(it.customerId()));
    }

    @Override
    public void append(BallotFileKind file, List<String> lines) {
        switch (file) {
            case LIST -> list.addAll(lines);
            case RESULT -> result.addAll(lines);
            case OUTCOMES -> outcomes.addAll(lines);
        }
    }

    @Override
    public int scoreLots(SaleId item, int position, String seed, int afterPlace, int max) {
        var byScore = new TreeMap<String, BallotEntry>();
        entries.values().stream()
                .filter(it -> it.units().get(position) > 0 && !it.excluded())
                .forEach(it -> byScore.put(Lottery.hash(seed + ":" + it.person()), it));
        var page = byScore.keySet().stream().skip(afterPlace).limit(max).toList();
        int place = afterPlace;
        for (var score : page) {
            var entry = byScore.get(score);
            lots.put(
                    score,
                    new BallotLot(
                            item,
                            score,
                            entry.customerId(),
                            entry.units().get(position),
                            entry.acceptsFewer(),
                            ++place,
                            0,
                            0,
                            false,
                            null));
        }
        return page.size();
    }

    @Override
    public void storeLots(List<BallotLot> changed) {
        changed.forEach(it -> lots.put(it.score(), it));
    }

    @Override
    public List<BallotLot> lots(SaleId item, String afterScore, int max) {
        return of(item).filter(it -> it.score().compareTo(afterScore) > 0).limit(max).toList();
    }

    @Override
    public List<BallotLot> waitingLots(SaleId item, int free, int max) {
        return of(item).filter(it ->
                        it.granted() == 0
                                && !it.passed()
                                && (it.acceptsFewer() || it.units() <= free))
                .limit(max)
                .toList();
    }

    @Override
    public List<BallotLot> grantedTo(Collection<CustomerId> customers) {
        return lots.values().stream()
                .filter(it -> it.granted() > 0 && customers.contains(it.customerId()))
                .toList();
    }

    @Override
    public List<BallotLot> wonBy(Collection<CustomerId> customers) {
        return lots.values().stream()
                .filter(it -> it.won() > 0 && customers.contains(it.customerId()))
                .toList();
    }

    @Override
    public List<BallotLot> lastWithoutOrder(SaleId item, int max) {
        return of(item)
                .filter(InMemoryBallotRecordRepository::awaitsOrder)
                .toList()
                .reversed()
                .stream()
                .limit(max)
                .toList();
    }

    @Override
    public List<CustomerId> winnersWithoutOrder(int max) {
        return lots.values().stream()
                .filter(InMemoryBallotRecordRepository::awaitsOrder)
                .map(BallotLot::customerId)
                .distinct()
                .limit(max)
                .toList();
    }

    @Override
    public Claims claimsOn(SaleId item) {
        return new Claims(
                of(item).filter(it -> it.orderId() != null)
                        .map(orderOf)
                        .mapToInt(WonOrder::unitsKept)
                        .sum(),
                of(item).filter(InMemoryBallotRecordRepository::awaitsOrder)
                        .mapToInt(BallotLot::granted)
                        .sum());
    }

    @Override
    public void store(OutcomeFile next) {
        outcomeFile = next;
    }

    @Override
    public Optional<OutcomeFile> outcomes() {
        return Optional.ofNullable(outcomeFile);
    }

    @Override
    public List<TrackedLot> trackedLots() {
        return lots.values().stream()
                .filter(it ->
                        it.won() > 0
                                || it.granted() > 0
                                || it.passed()
                                || lotOutcomes.containsKey(it.score()))
                .map(it ->
                        new TrackedLot(
                                it,
                                lotOutcomes.getOrDefault(it.score(), LotOutcome.asDrawn(it)),
                                it.orderId() == null ? null : orderOf.apply(it)))
                .toList();
    }

    @Override
    public void storeOutcomes(List<TrackedLot> changed) {
        changed.forEach(it -> lotOutcomes.put(it.lot().score(), it.outcome()));
    }

    @Override
    public void deleteOrderChanges() {}

    public Stream<BallotLot> of(SaleId item) {
        return lots.values().stream().filter(it -> it.itemId().equals(item));
    }

    private static boolean awaitsOrder(BallotLot lot) {
        return lot.granted() > 0 && lot.orderId() == null;
    }
}
