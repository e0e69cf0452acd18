package com.winemall.order.sales.core.rules;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.order.sales.core.ballot.Ballot;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.ballot.BallotOutcome;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Beacon;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The next lines of a published file, as docs/reference/admission-log.md describes them. Each line
/// has the hash of the line before it. No value needs escaping.
final class BallotFile {

    private final SaleId offer;
    private final List<String> added = new ArrayList<>();
    private final int linesBefore;
    private String previous;

    BallotFile(SaleId offer, Ballot.Cursor cursor) {
        this(
                offer,
                cursor.lines(),
                cursor.lines() == 0 ? Lottery.hash(offer.toString()) : cursor.previous());
    }

    BallotFile(SaleId offer, int linesBefore, String previous) {
        this.offer = offer;
        this.linesBefore = linesBefore;
        this.previous = previous;
    }

    void addEntry(BallotEntry entry) {
        var exclusion = entry.exclusion();
        add(
                text("person", entry.person())
                        + value("units", array(entry.units().stream().map(String::valueOf)))
                        + value("acceptsFewer", entry.acceptsFewer())
                        + text("state", exclusion == null ? "ENTERED" : "EXCLUDED")
                        + text("excludedAt", exclusion == null ? null : exclusion.at()));
    }

    /// Writes the terms, which can afterwards change only in the entrants' favour.
    void endList(LockedOffer wines, Lottery lottery) {
        var first = wines.first();
        var plan = first.plan;
        var terms = BallotTerms.of(wines.current());
        var round = terms.beacon();
        var methods =
                plan.paymentMethods().stream()
                        .filter(it -> it.groupIds().isEmpty())
                        .map(it -> "\"" + it.method() + "\"");
        var beacon =
                round == null
                        ? null
                        : object(
                                text("chainHash", round.chainHash())
                                        + value("round", round.round()));
        add(
                text("pool", offer)
                        + value("lots", lines())
                        + text("lotteryHash", lottery.hash())
                        + value("items", array(wines.items().stream().map(BallotFile::item)))
                        + value("winsMax", terms.winsMax())
                        + value("beacon", beacon)
                        + value("minimumBottles", plan.minimumBottles())
                        + value(
                                "paymentSeconds",
                                plan.timeToPay(first.context.timeToPay()).toSeconds())
                        + value("waysToPay", array(methods))
                        + text("drawAt", terms.drawAt())
                        + text("endsAt", plan.endsAt())
                        + text("closedAt", first.now));
    }

    private static String item(LockedSale item) {
        return object(
                text("productId", item.plan.productId())
                        + value("quantity", BallotOrderAllocator.unitsOf(item))
                        + value("price", item.plan.price())
                        + value("perCustomer", item.plan.perCustomer())
                        + value("writtenOff", item.shrinkage.writtenOff())
                        + value(
                                "soldAtCounter",
                                item.shrinkage.taken() + item.shrinkage.shortfall()));
    }

    void addWin(ProductId wine, BallotLot lot) {
        add(text("productId", wine) + fieldsOf(lot) + value("units", lot.won()));
    }

    /// @param lot the lot, or null if the line concerns the wine as a whole
    void addOutcome(Instant at, ProductId wine, @Nullable BallotLot lot, BallotOutcome outcome) {
        add(
                text("at", at)
                        + text("event", outcome.event())
                        + text("productId", wine)
                        + (lot == null ? "" : fieldsOf(lot))
                        + value("units", outcome.units())
                        + text("by", outcome.by())
                        + text("reason", outcome.reason())
                        + text("dueAt", outcome.dueAt()));
    }

    private String fieldsOf(BallotLot lot) {
        return value("place", lot.place())
                + text("person", Lottery.pseudonym(offer.value(), lot.customerId().value()));
    }

    void endResult(String listHash, Lottery lottery, Beacon.@Nullable Value round) {
        var beacon =
                round == null
                        ? null
                        : object(
                                value("round", round.round())
                                        + text("randomness", round.randomness())
                                        + text("signature", round.signature()));
        add(
                text("pool", offer)
                        + value("wins", lines())
                        + text("listHash", listHash)
                        + text("lotteryHash", lottery.hash())
                        + text("lotterySecret", lottery.secret())
                        + value("beacon", beacon));
    }

    List<String> added() {
        return added;
    }

    int lines() {
        return linesBefore + added.size();
    }

    String lastHash() {
        return previous;
    }

    private void add(String fields) {
        var line = object(fields + text("previous", previous));
        added.add(line);
        previous = Lottery.hash(line);
    }

    /// @param fields the JSON fields, each with a leading comma
    private static String object(String fields) {
        return "{" + fields.substring(1) + "}";
    }

    private static String array(Stream<String> values) {
        return values.collect(Collectors.joining(",", "[", "]"));
    }

    private static String text(String name, @Nullable Object value) {
        return value == null ? "" : value(name, "\"" + value + "\"");
    }

    private static String value(String name, @Nullable Object json) {
        return json == null ? "" : ",\"" + name + "\":" + json;
    }
}
