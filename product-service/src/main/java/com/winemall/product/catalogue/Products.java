package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.ProductsStored.Indexing;
import com.winemall.starter.web.ProblemException;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Adds and changes products.
@Repository
public class Products {

    /// Each changed row also writes the search indexes. On a busy server, one statement for
    /// thousands of rows could take longer than the connection's timeout.
    private static final int PRICES_PER_STATEMENT = 200;

    private final CatalogueEntries entries;
    private final EntityManager entityManager;
    private final JdbcClient jdbc;
    private final ApplicationEventPublisher events;
    private final FormerPrices formerPrices;
    private final ProductUsage usage;

    Products(
            CatalogueEntries entries,
            EntityManager entityManager,
            JdbcClient jdbc,
            ApplicationEventPublisher events,
            FormerPrices formerPrices,
            ProductUsage usage) {
        this.entries = entries;
        this.entityManager = entityManager;
        this.jdbc = jdbc;
        this.events = events;
        this.formerPrices = formerPrices;
        this.usage = usage;
    }

    /// Adds products with their stock and its first movement, with the same few statements for any
    /// number of them.
    ///
    /// @throws ProblemException if another product has the `sku` of one
    @Transactional(propagation = Propagation.MANDATORY)
    public void addAll(Map<ProductId, NewProduct> products, Instant now, Indexing indexing) {
        if (products.isEmpty()) {
            return;
        }
        var added = products.entrySet();
        store(
                added.stream()
                        .map(it -> new CatalogueEntry(it.getKey(), it.getValue(), now))
                        .toList());
        events.publishEvent(new ProductsStored(products, true, indexing));
        jdbc.sql(
                        """
                        with added as (
                            insert into stock (product_id, on_hand, for_sale)
                            select * from unnest(:ids::uuid[], :units::integer[], :forSale::boolean[])
                            returning product_id, on_hand)
                        insert into stock_movement (product_id, kind, quantity, reference, at)
                        select product_id, 'INITIAL', on_hand, 'initial', :now from added
                        """)
                .param("ids", texts(added, Map.Entry::getKey))
                .param("units", ints(added, it -> it.getValue().availability().initialStock()))
                .param("forSale", booleans(added, it -> it.getValue().takesOrders()))
                .param("now", utc(now))
                .update();
    }

    /// Gives new values to products that [ProductRows#lock] has read. Their stock is not affected.
    ///
    /// @throws ProblemException if another product has that `sku`, or if the change would make
    ///   another wine of one that is offered or ordered
    @Transactional(propagation = Propagation.MANDATORY)
    public void changeAll(Map<ProductId, NewProduct> changes, Instant now, Indexing indexing) {
        if (changes.isEmpty()) {
            return;
        }
        var found =
                entries.findLockedByIdInOrderById(
                        changes.keySet().stream().map(ProductId::value).toList());
        Map<ProductId, Long> endedPrices = new HashMap<>();
        for (var entry : found) {
            var id = new ProductId(entry.getId());
            long priceBefore = entry.wine().price();
            var bottlingBefore = entry.wine().bottling();
            entry.changeTo(Objects.requireNonNull(changes.get(id)), now);
            requireSameWine(id, bottlingBefore.differencesTo(entry.wine().bottling()));
            if (entry.wine().price() != priceBefore) {
                endedPrices.put(id, priceBefore);
            }
        }
        store(found);
        formerPrices.add(endedPrices, now);
        formerPrices.offeredFrom(
                changes.entrySet().stream()
                        .filter(it -> it.getValue().takesOrders())
                        .map(Map.Entry::getKey)
                        .toList(),
                now);
        events.publishEvent(new ProductsStored(changes, false, indexing));
    }

    /// Gives other prices to products that the caller has locked. Unlike [#changeAll], it loads no
    /// entities, so that one transaction can change thousands.
    @Transactional(propagation = Propagation.MANDATORY)
    public void changePrices(Map<ProductId, Long> prices, Instant now) {
        prices.entrySet().stream()
                .gather(Gatherers.windowFixed(PRICES_PER_STATEMENT))
                .forEach(batch -> storePrices(batch, now));
    }

    private void storePrices(List<Map.Entry<ProductId, Long>> prices, Instant now) {
        Map<ProductId, Long> endedPrices = new HashMap<>();
        jdbc.sql(
                        """
                        update product p set price = next.price, updated_at = :now
                        from unnest(:ids::uuid[], :prices::bigint[]) next (id, price)
                        join product ended on ended.id = next.id
                        where p.id = next.id
                        returning p.id, ended.price
                        """)
                .param("ids", texts(prices, Map.Entry::getKey))
                .param("prices", texts(prices, Map.Entry::getValue))
                .param("now", utc(now))
                .query(
                        (RowCallbackHandler)
                                row ->
                                        endedPrices.put(
                                                new ProductId(row.getObject("id", UUID.class)),
                                                row.getLong("price")));
        formerPrices.add(endedPrices, now);
    }

    /// Writes the rows at once, because the SQL that follows reads them or refers to them.
    private void store(List<CatalogueEntry> changed) {
        try {
            entries.saveAllAndFlush(changed);
        } catch (DuplicateKeyException e) {
            // Ids are new, so the sku is the only key that can be taken.
            throw ProblemException.invalid(
                    "sku",
                    (changed.size() == 1 ? changed.getFirst().wine().sku() : "one of them")
                            + " is the number of another wine");
        }
        // An import stores thousands of entries, and each flush would check all earlier ones again.
        changed.forEach(entityManager::detach);
    }

    private void requireSameWine(ProductId id, List<String> changed) {
        if (!changed.isEmpty() && usage.existForLocked(id)) {
            throw new ProblemException(
                    ProductProblem.PRODUCT_OFFERED_OR_ORDERED,
                    "A sale offers this wine, or customers have ordered it. Add the other vintage or size as a wine of its own",
                    Map.of("fields", changed));
        }
    }
}
