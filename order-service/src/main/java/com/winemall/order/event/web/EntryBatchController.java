package com.winemall.order.event.web;

import com.winemall.contracts.EventId;
import com.winemall.firstcome.AdmissionResult;
import com.winemall.firstcome.Attempt;
import com.winemall.order.closure.Closures;
import com.winemall.order.event.EnterEvent;
import com.winemall.order.event.EnterEventHandler;
import com.winemall.order.event.EntryRehearsal;
import com.winemall.order.event.EventCache;
import com.winemall.order.member.AgeSettings;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// Takes the entries that waited at the gateway, in the order of their arrival (ADR 51). No route
/// leads here from outside, and each entry has its customer's token.
///
/// Only what a crowd sends is decided here. The gateway sends any other entry again, to
/// [EntryController], which knows all reasons to refuse one.
@RestController
class EntryBatchController {

    private final EnterEventHandler entering;
    private final EntryRehearsal rehearsal;
    private final EventCache cache;
    private final Closures closures;
    private final EntryAnswers answers;
    private final JwtDecoder tokens;
    private final JsonMapper json;
    private final AgeSettings age;

    EntryBatchController(
            EnterEventHandler entering,
            EntryRehearsal rehearsal,
            EventCache cache,
            Closures closures,
            EntryAnswers answers,
            JwtDecoder tokens,
            JsonMapper json,
            AgeSettings age) {
        this.entering = entering;
        this.rehearsal = rehearsal;
        this.cache = cache;
        this.closures = closures;
        this.answers = answers;
        this.tokens = tokens;
        this.json = json;
        this.age = age;
    }

    /// Tokens are verified and receipts are signed in parallel, because that is most of the work.
    @PostMapping("/entry-batches")
    Replies enter(@RequestBody Batch batch) {
        var entries = batch.entries();
        var commands = entries.parallelStream().map(this::command).toList();
        Map<Group, List<EnterEvent>> groups = new HashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            groups.computeIfAbsent(entries.get(i).group(), _ -> new ArrayList<>())
                    .addAll(commands.get(i).stream().toList());
        }
        // By identity: the commands of a double click are equal.
        var attempts = new IdentityHashMap<EnterEvent, Attempt>();
        groups.forEach((group, ofGroup) -> {
            var decided = decide(group, ofGroup).iterator();
            ofGroup.forEach(command -> attempts.put(command, decided.next()));
        });
        return new Replies(
                commands.parallelStream()
                        .map(command ->
                                command.map(it ->
                                                reply(it, Objects.requireNonNull(attempts.get(it))))
                                        .orElse(Reply.ALONE))
                        .toList());
    }

    /// Asked by the gateway every few seconds.
    @GetMapping("/entry-batches/rehearsal")
    DueRehearsal rehearsal() {
        return new DueRehearsal(rehearsal.due().orElse(null));
    }

    private List<Attempt> decide(Group group, List<EnterEvent> commands) {
        if (commands.isEmpty()) {
            return List.of();
        }
        return group.rehearsal()
                ? rehearsal.handleAll(commands)
                : entering.handleAll(group.event(), commands);
    }

    /// Empty if the entry is to come alone.
    private Optional<EnterEvent> command(Entry entry) {
        Caller caller;
        try {
            caller =
                    Caller.of(entry.rehearsal() ? rehearsal.token() : tokens.decode(entry.token()));
        } catch (JwtException _) {
            return Optional.empty();
        }
        if (!caller.emailConfirmed()
                || !age.allowsOrdering(caller.adult())
                || entry.quantity() < 1) {
            return Optional.empty();
        }
        return cache.find(new EventId(entry.eventId()))
                .map(event ->
                        new EnterEvent(
                                event,
                                caller.id(),
                                caller.grade(),
                                caller.period(),
                                entry.quantity(),
                                entry.key(),
                                entry.ticket()))
                .filter(command ->
                        entry.rehearsal()
                                || (closures.inForce().isEmpty() && entering.isForPool(command)));
    }

    private Reply reply(EnterEvent entry, Attempt attempt) {
        return switch (attempt) {
            case Attempt.Again(var after) -> new Reply(null, after.toMillis());
            case Attempt.Decided(var result) -> new Reply(response(entry, result), null);
        };
    }

    private Response response(EnterEvent entry, AdmissionResult result) {
        try {
            var answer = answers.of(entry.event(), result, entry.grade());
            return new Response(
                    answer.getStatusCode().value(),
                    answer.getHeaders().toSingleValueMap(),
                    json.writeValueAsString(answer.getBody()));
        } catch (ProblemException refusal) {
            var document = refusal.document("/api/events/" + entry.event().id() + "/entries");
            return new Response(document.getStatus(), Map.of(), json.writeValueAsString(document));
        }
    }

    record Batch(List<Entry> entries) {}

    /// @param key the header `Idempotency-Key`
    /// @param ticket the header `Queue-Ticket`
    /// @param rehearsal whether it is no customer's; see [EntryRehearsal]
    record Entry(
            UUID eventId,
            String token,
            int quantity,
            @Nullable String key,
            @Nullable String ticket,
            boolean rehearsal) {

        Group group() {
            return new Group(new EventId(eventId), rehearsal);
        }
    }

    /// Entries that are decided together.
    private record Group(EventId event, boolean rehearsal) {}

    /// @param eventId absent if none is due
    record DueRehearsal(@Nullable EventId eventId) {}

    /// @param replies one for each entry
    record Replies(List<Reply> replies) {}

    /// With neither of the two, the entry is to come alone.
    ///
    /// @param againAfter milliseconds after which the gateway sends the entry again
    record Reply(@Nullable Response response, @Nullable Long againAfter) {

        static final Reply ALONE = new Reply(null, null);
    }

    /// For the customer.
    record Response(int status, Map<String, String> headers, String body) {}
}
