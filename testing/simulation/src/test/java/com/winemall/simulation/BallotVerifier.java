package com.winemall.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks the three files of a ballot by the rules of docs/reference/admission-log.md, as a visitor
/// would. It reads only their text, and uses no class of the shop.
final class BallotVerifier {

    private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(5);

    /// The lines in which a bottle left the way that the draw gave it.
    final List<JsonNode> interventions = new ArrayList<>();

    /// The events in the outcomes, each with its author or else its reason.
    final Set<String> events = new HashSet<>();

    /// The last line of the list.
    final JsonNode terms;

    final List<JsonNode> entries;

    /// The keys are the ids of the products.
    final Map<String, Drawn> wines = new LinkedHashMap<>();

    private JsonNode line;

    /// @throws Violation at the first error in the files
    BallotVerifier(String ballot, List<String> list, List<String> result, List<String> outcomes) {
        var listed = linked(list, sha256(ballot));
        terms = listed.getLast();
        entries = listed.subList(0, listed.size() - 1);
        var wins = linked(result, sha256(ballot));
        line = wins.getLast();
        require(text("listHash").equals(sha256(list.getLast())), "it is about another list");
        require(line.has("beacon") == terms.has("beacon"), "the draw did not wait for the beacon");
        draw(text("lotterySecret") + ":" + line.at("/beacon/randomness").asString(""));
        require(
                wins.subList(0, wins.size() - 1).stream()
                        .map(it ->
                                describe(
                                        it.get("productId").asString(),
                                        it.get("place").asInt(),
                                        it.get("person").asString(),
                                        it.get("units").asInt()))
                        .toList()
                        .equals(lots().filter(it -> it.held > 0).map(Lot::toString).toList()),
                "the wins do not follow from the list");
        for (var next : linked(outcomes, sha256(result.getLast()))) {
            line = next;
            apply();
            var cause = text("event").equals("PAID") ? "" : text(line.has("by") ? "by" : "reason");
            events.add((text("event") + " " + cause).trim());
        }
    }

    private List<JsonNode> linked(List<String> file, String start) {
        List<JsonNode> lines = new ArrayList<>();
        var previous = start;
        for (var text : file) {
            line = JsonMapper.shared().readTree(text);
            require(text("previous").equals(previous), "it does not follow the line before it");
            previous = sha256(text);
            lines.add(line);
        }
        return lines;
    }

    private void draw(String seed) {
        for (var item : terms.get("items")) {
            int position = wines.size();
            var wine = new Drawn(item.get("productId").asString(), item.get("quantity").asInt());
            wines.put(wine.id, wine);
            entries.stream()
                    .filter(it -> it.get("state").asString().equals("ENTERED"))
                    .filter(it -> it.get("units").get(position).asInt() > 0)
                    .sorted(
                            Comparator.comparing(it ->
                                    sha256(
                                            seed
                                                    + ":"
                                                    + wine.id
                                                    + ":"
                                                    + it.get("person").asString())))
                    .forEach(it -> wine.lots.add(new Lot(wine, it, position)));
            for (var lot : wine.lots) {
                lot.gain(isAtLimit(lot) ? 0 : lot.takesOf(wine.free));
            }
        }
    }

    private void apply() {
        var wine = wines.get(text("productId"));
        require(wine != null, "the wine is unknown");
        int units = line.get("units").asInt();
        require(
                text("event").equals("CLOSED") || text("reason").equals("WINS_MAX")
                        ? units == 0
                        : units > 0,
                "its units are wrong");
        if (line.has("place")) {
            int place = line.get("place").asInt();
            require(place >= 1 && place <= wine.lots.size(), "the place is unknown");
            var lot = wine.lots.get(place - 1);
            require(lot.person.equals(text("person")), "another person has this place");
            applyTo(lot, units);
        } else {
            applyTo(wine, units);
        }
    }

    private void applyTo(Lot lot, int units) {
        var wine = lot.wine;
        switch (text("event")) {
            case "ORDERED" -> {
                require(lot.orderedAt == null && lot.held == units, "the lot has no claim to it");
                lot.orderedAt = at();
                lot.ordered = units;
            }
            case "PAID" -> {
                require(lot.isUnpaid() && lot.held == units, "the lot has no such order");
                lot.isPaid = true;
                intervenesIf(line.has("reason") || isLate(lot));
            }
            case "LAPSED" -> {
                require(lot.isUnpaid() && lot.held == units, "the lot has no such order");
                var promised = lot.orderedAt.plusSeconds(terms.get("paymentSeconds").asLong());
                require(isReached(promised), "the lot had time to pay until " + promised);
                lot.gain(-units);
                var end = Instant.parse(terms.get("endsAt").asString());
                intervenesIf(
                        wine.isClosed
                                && promised.isBefore(end.minus(CLOCKS_DIFFER))
                                && isWanted(wine));
            }
            case "CANCELLED", "REFUNDED" -> {
                require(lot.orderedAt != null && lot.held >= units, "the lot has no such order");
                lot.gain(-units);
                intervenesIf(!text("by").equals("CUSTOMER") || line.has("reason"));
            }
            case "PASSED_ON" -> {
                require(!wine.isClosed, "the wine is closed");
                require(
                        wine.candidates().findFirst().equals(Optional.of(lot)),
                        "it is not the next lot");
                require(!isAtLimit(lot), "the person has won enough");
                require(units == lot.takesOf(wine.free), "the lot takes other units");
                lot.gain(units);
            }
            case "PASSED_OVER" -> passOver(lot, units);
            case "TAKEN_BACK" -> {
                var holders = wine.lots.stream().filter(Lot::awaitsOrder).toList();
                require(!holders.isEmpty() && holders.getLast() == lot, "it is not the last lot");
                require(wine.isClosed || wine.free < 0, "no units are missing");
                int kept = wine.isClosed ? 0 : lot.takesOf(lot.held + wine.free);
                require(lot.held - units == kept, "the lot keeps " + kept);
                lot.gain(-units);
            }
            default -> require(false, "the event is unknown");
        }
    }

    private boolean isLate(Lot lot) {
        var paidAt = at().minus(CLOCKS_DIFFER);
        return paidAt.isAfter(lot.orderedAt.plusSeconds(terms.get("paymentSeconds").asLong()))
                && (!line.has("dueAt") || paidAt.isAfter(Instant.parse(text("dueAt"))));
    }

    private void passOver(Lot lot, int units) {
        if (text("reason").equals("WINS_MAX")) {
            require(
                    lot.wine.candidates().findFirst().equals(Optional.of(lot)),
                    "it is not the next lot");
            require(isAtLimit(lot), "the person can still win");
        } else {
            require(text("reason").equals("ACCOUNT_DELETED"), "the reason is unknown");
            require(lot.orderedAt == null && lot.held == units, "the lot has other units");
            interventions.add(line);
        }
        lot.gain(-units);
        lot.isPassedOver = true;
    }

    private void applyTo(Drawn wine, int units) {
        boolean isWanted = isWanted(wine);
        switch (text("event")) {
            case "ADDED" -> wine.free += units;
            case "WRITTEN_OFF", "SOLD_AT_COUNTER" -> {
                wine.free -= units;
                interventions.add(line);
            }
            case "CLOSED" -> {
                require(!wine.isClosed, "the wine was closed before");
                boolean isCancelled = text("reason").equals("CALLED_OFF");
                wine.isClosed = true;
                wine.mayShelve =
                        isCancelled || isReached(Instant.parse(terms.get("endsAt").asString()));
                intervenesIf(
                        isCancelled || isWanted || wine.lots.stream().anyMatch(Lot::awaitsOrder));
            }
            case "SHELVED" -> {
                require(units <= wine.free, "these units are not free");
                require(wine.mayShelve || !isWanted, "a lot waits for these units");
                wine.free -= units;
            }
            default -> require(false, "the event is unknown");
        }
    }

    Stream<Lot> lots() {
        return wines.values().stream().flatMap(it -> it.lots.stream());
    }

    private boolean isWanted(Drawn wine) {
        return wine.candidates().anyMatch(it -> !isAtLimit(it));
    }

    private boolean isAtLimit(Lot lot) {
        return terms.has("winsMax")
                && lots().filter(it -> it.person.equals(lot.person))
                                .filter(it -> it.held > 0 || it.orderedAt != null)
                                .count()
                        >= terms.get("winsMax").asInt();
    }

    private void intervenesIf(boolean isIntervention) {
        if (isIntervention) {
            interventions.add(line);
        }
    }

    private boolean isReached(Instant time) {
        return !at().isBefore(time.minus(CLOCKS_DIFFER));
    }

    private Instant at() {
        return Instant.parse(text("at"));
    }

    private String text(String field) {
        return line.path(field).asString("");
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Violation("the verifier rejects " + line + ": " + otherwise);
        }
    }

    private static String describe(String wine, int place, String person, int units) {
        return "place %d of %s (%s) with %d".formatted(place, wine, person, units);
    }

    static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /// One wine of the ballot.
    static final class Drawn {

        final String id;
        final List<Lot> lots = new ArrayList<>();
        int free;
        boolean isClosed;
        private boolean mayShelve;

        private Drawn(String id, int quantity) {
            this.id = id;
            free = quantity;
        }

        /// Returns the waiting lots that take some of the free units, the best place first.
        private Stream<Lot> candidates() {
            return lots.stream()
                    .filter(it -> it.held == 0 && it.orderedAt == null && !it.isPassedOver)
                    .filter(it -> it.takesOf(free) > 0);
        }
    }

    static final class Lot {

        final Drawn wine;
        final String person;
        int held;
        int ordered;
        boolean isPaid;

        private final int place;
        private final int requested;
        private final boolean acceptsFewer;
        private Instant orderedAt;
        private boolean isPassedOver;

        private Lot(Drawn wine, JsonNode entry, int position) {
            this.wine = wine;
            place = wine.lots.size() + 1;
            person = entry.get("person").asString();
            requested = entry.get("units").get(position).asInt();
            acceptsFewer = entry.get("acceptsFewer").asBoolean();
        }

        private int takesOf(int units) {
            if (units >= requested) {
                return requested;
            }
            return acceptsFewer ? Math.max(0, units) : 0;
        }

        private void gain(int units) {
            held += units;
            wine.free -= units;
        }

        private boolean isUnpaid() {
            return orderedAt != null && !isPaid;
        }

        private boolean awaitsOrder() {
            return held > 0 && orderedAt == null;
        }

        @Override
        public String toString() {
            return describe(wine.id, place, person, held);
        }
    }
}
