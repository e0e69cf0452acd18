package com.winemall.product.vocabulary;

import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.InvalidField;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Saves and deletes the merchant's own terms, and has the search texts written again for the
/// products whose names they concern (ADR 32).
@Component
@Transactional
class ChangeTermsHandler {

    private final OwnTermRepository ownTerms;
    private final EnteredNameRepository entered;
    private final ApplicationEventPublisher events;
    private final IdGenerator ids;

    ChangeTermsHandler(
            OwnTermRepository ownTerms,
            EnteredNameRepository entered,
            ApplicationEventPublisher events,
            IdGenerator ids) {
        this.ownTerms = ownTerms;
        this.entered = entered;
        this.events = events;
        this.ids = ids;
    }

    /// Adds the term, or replaces the merchant's term of the same kind and English name.
    public Outcome save(NewTerm newTerm) {
        ownTerms.lock();
        var before = new TermLists(ownTerms.all());
        var list = before.of(newTerm.kind());
        var violations = contradictions(newTerm, list);
        if (!violations.isEmpty()) {
            return new Rejected(violations);
        }
        var under = newTerm.under() == null ? null : list.find(newTerm.under());
        var id =
                before.ownTerms().stream()
                        .filter(term ->
                                term.kind() == newTerm.kind()
                                        && TermList.isSameName(term.en(), newTerm.en()))
                        .map(OwnTerm::id)
                        .findFirst()
                        .orElseGet(ids::next);
        var term =
                new OwnTerm(
                        id,
                        newTerm.kind(),
                        newTerm.name(),
                        Objects.requireNonNullElse(newTerm.others(), List.<String>of()).stream()
                                .map(String::strip)
                                .toList(),
                        under == null ? null : under.en());
        ownTerms.save(term);
        publishChange(term.kind(), before);
        return new Saved(term);
    }

    /// Does nothing if there is no such term.
    public void delete(UUID id) {
        ownTerms.lock();
        var before = new TermLists(ownTerms.all());
        ownTerms.delete(id);
        before.ownTerms().stream()
                .filter(term -> term.id().equals(id))
                .forEach(term -> publishChange(term.kind(), before));
    }

    private static List<InvalidField> contradictions(NewTerm newTerm, TermList list) {
        List<InvalidField> violations = new ArrayList<>();
        newTerm.name()
                .byCode()
                .forEach((field, name) -> {
                    var holder = list.find(name);
                    if (TermList.key(name).isEmpty()) {
                        violations.add(new InvalidField(field, "must have a letter"));
                    } else if (holder != null
                            && !TermList.isSameName(holder.en(), newTerm.en())
                            && holder.mainNames().anyMatch(it -> TermList.isSameName(it, name))) {
                        violations.add(
                                new InvalidField(
                                        field,
                                        "is the name of %1$s; save %1$s with further names instead"
                                                .formatted(holder.en())));
                    }
                });
        if (newTerm.under() != null) {
            var under = list.find(newTerm.under());
            if (under == null) {
                violations.add(
                        new InvalidField("under", "is not in the list; add that term first"));
            } else if (list.lineage(under).stream()
                    .anyMatch(term -> TermList.isSameName(term.en(), newTerm.en()))) {
                violations.add(new InvalidField("under", "is this term, or belongs to it"));
            }
        }
        return violations;
    }

    private void publishChange(TermKind kind, TermLists before) {
        var old = before.of(kind);
        var now = new TermLists(ownTerms.all()).of(kind);
        var names =
                entered.matching(
                        kind,
                        name ->
                                !old.names(name).equals(now.names(name))
                                        || !Set.copyOf(old.relatedNames(name))
                                                .equals(Set.copyOf(now.relatedNames(name))));
        events.publishEvent(new TermsChanged(kind, List.of(names)));
    }

    sealed interface Outcome {}

    record Saved(OwnTerm term) implements Outcome {}

    record Rejected(List<InvalidField> fields) implements Outcome {}
}
