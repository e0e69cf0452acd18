package com.winemall.order.sales.review;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Compares the entries of a ballot by their mailboxes, and by the phone numbers, addresses and
/// cards of the entrants' orders. Only the orders of reviewed sales have a known card.
@Repository
class RelatedEntryRepository {

    private static final int BATCH = 5_000;

    private final JdbcClient jdbc;
    private final OrderRepository orders;

    RelatedEntryRepository(JdbcClient jdbc, OrderRepository orders) {
        this.jdbc = jdbc;
        this.orders = orders;
    }

    /// Returns the largest group first. An excluded entry is listed even if it shares nothing, so
    /// that staff can readmit it.
    List<Relations.Group<Entrant>> of(SaleId ballot) {
        var relations = new Relations<Entrant>();
        var batch = entriesAfter(ballot, new UUID(0, 0));
        while (!batch.isEmpty()) {
            addAttributes(ballot, batch, relations);
            batch = entriesAfter(ballot, batch.getLast().entrant().id().value());
        }
        return relations.groups(it -> it.excludedBy() != null).stream()
                .sorted(Comparator.comparingInt(it -> -it.members().size()))
                .toList();
    }

    private void addAttributes(SaleId ballot, List<Row> batch, Relations<Entrant> relations) {
        var customers = batch.stream().map(it -> it.entrant().id()).toList();
        var addresses = orders.addressesOf(customers);
        var cards = cardsOf(customers);
        for (var row : batch) {
            int member = relations.add(row.entrant());
            relations.addAttribute(member, MatchAttribute.MAILBOX, row.mailboxHash());
            for (var address : addresses.getOrDefault(row.entrant().id(), List.of())) {
                relations.addAttribute(
                        member, MatchAttribute.PHONE, MatchAttribute.phoneOf(ballot, address));
                relations.addAttribute(
                        member, MatchAttribute.ADDRESS, MatchAttribute.addressOf(ballot, address));
            }
            for (var card : cards.getOrDefault(row.entrant().id(), List.of())) {
                relations.addAttribute(member, MatchAttribute.CARD, card.hash());
            }
        }
    }

    private List<Row> entriesAfter(SaleId ballot, UUID customer) {
        return jdbc.sql(
                        """
                        select customer_id, excluded_by, mailbox_hash
                        from ballot_entry
                        where offer_id = :ballot and customer_id > :customer and not withdrawn
                        order by customer_id
                        limit :max
                        """)
                .param("ballot", ballot.value())
                .param("customer", customer)
                .param("max", BATCH)
                .query(
                        RecordMapper.of(Row.class)
                                .flatten(Entrant.class)
                                .rename("id", "customer_id"))
                .list();
    }

    private Map<CustomerId, List<Card>> cardsOf(List<CustomerId> customers) {
        return jdbc
                .sql(
                        """
                        select distinct customer_id as owner, card_hash as hash
                        from order_review
                        join unnest(:customers::uuid[]) as entrant (customer_id) using (customer_id)
                        where card_hash is not null
                        """)
                .param("customers", texts(customers, CustomerId::value))
                .query(RecordMapper.of(Card.class))
                .list()
                .stream()
                .collect(Collectors.groupingBy(Card::owner));
    }

    /// @param excludedBy the name of a member of staff
    record Entrant(CustomerId id, @Nullable String excludedBy) {}

    private record Row(Entrant entrant, @Nullable String mailboxHash) {}

    private record Card(CustomerId owner, String hash) {}
}
