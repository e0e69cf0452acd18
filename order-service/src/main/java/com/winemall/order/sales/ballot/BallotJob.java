package com.winemall.order.sales.ballot;

import com.winemall.contracts.SaleId;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.core.ballot.Ballot;
import com.winemall.order.sales.core.rules.LockedBallot;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.shop.DataLossGate;
import com.winemall.starter.jobs.PollingJob;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Takes the steps of ballots, and fetches the rounds that they wait for. It is a polling job of
/// its own, so that a large draw delays no other sale.
@Component
class BallotJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(BallotJob.class);

    private static final LockedBallot.PageSizes SIZES =
            new LockedBallot.PageSizes(100_000, 1_000, 100, 500);

    private final BallotRepository ballots;
    private final SaleChangeService saleChanges;
    private final Beacon beacon;
    private final BallotReceiptSigner receipts;
    private final DataLossGate dataLossGate;
    private final Clock clock;
    private final AtomicLong secondsWaited = new AtomicLong();

    BallotJob(
            BallotRepository ballots,
            SaleChangeService saleChanges,
            Beacon beacon,
            BallotReceiptSigner receipts,
            DataLossGate dataLossGate,
            Clock clock,
            MeterRegistry meters) {
        this.ballots = ballots;
        this.saleChanges = saleChanges;
        this.beacon = beacon;
        this.receipts = receipts;
        this.dataLossGate = dataLossGate;
        this.clock = clock;
        Gauge.builder("winemall.ballot.beacon.wait", secondsWaited::get)
                .description("time for which the oldest due draw has waited for the beacon")
                .baseUnit("seconds")
                .register(meters);
    }

    @Override
    public String jobName() {
        return "ballots";
    }

    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public String dueCondition() {
        return """
        exists (select from ballot join sale on sale.id = ballot.offer_id
                where deleted_at is null
                  and (step <> 'DONE'
                       and coalesce(ballot.due_at, (ballot_terms ->> 'listClosesAt')::timestamptz) <= :now
                       or exists (select from won_order_change where offer_id = ballot.offer_id)))
        """;
    }

    /// After a data loss, entries or orders may be missing, so ballots wait for staff (ADR 68).
    @Override
    public int handleDue(int max) {
        var due = ballots.lockDue(clock.instant());
        due.ifPresent(id ->
                change(
                        id,
                        dataLossGate.isSellingStopped()
                                ? LockedBallot::postpone
                                : LockedBallot::handleDue));
        return due.isPresent() ? 1 : 0;
    }

    @Scheduled(fixedDelay = 2, timeUnit = TimeUnit.SECONDS)
    void fetchRounds() {
        var now = clock.instant();
        var waiting = ballots.awaitingBeacon(now);
        secondsWaited.set(
                waiting.values().stream()
                        .mapToLong(it -> Duration.between(it.drawAt(), now).toSeconds())
                        .max()
                        .orElse(0));
        waiting.forEach((id, terms) ->
                beacon.find(Objects.requireNonNull(terms.beacon()))
                        .ifPresent(round -> change(id, it -> it.receive(round))));
    }

    private void change(SaleId id, Function<LockedBallot, Ballot> rule) {
        var before = ballots.recordsOf(id).progress().step();
        saleChanges
                .changeOffer(
                        id,
                        offer ->
                                rule.apply(new LockedBallot(offer, SIZES, receipts::ofList)).step())
                .filter(after -> after != before)
                .ifPresent(after ->
                        log.atInfo()
                                .addKeyValue("saleId", id)
                                .addKeyValue("from", before)
                                .addKeyValue("to", after)
                                .log("ballot step changed"));
    }
}
