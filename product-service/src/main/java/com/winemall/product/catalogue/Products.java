package com.winemall.product.catalogue;

import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.booleans;
import static com.winemall.starter.jdbc.SqlArrays.ints;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Adds and changes products.
@Repository
class Products {

    private final CatalogueEntries entries;
    private final EntityManager entityManager;
    private final JdbcClient jdbc;
    private final SearchTexts searchTexts;
    private final FormerPrices formerPrices;
    private final Commitments commitments;

    Products(
            CatalogueEntries entries,
            EntityManager entityManager,
            JdbcClient jdbc,
            SearchTexts searchTexts,
            FormerPrices formerPrices,
            Commitments commitments) {
        this.entries = entries;
        this.entityManager = entityManager;
        this.jdbc = jdbc;
        this.searchTexts = searchTexts;
        this.formerPrices = formerPrices;
        this.commitments = commitments;
    }

    /// Adds a product with its stock and the stock's first movement.
    ///
    /// @throws ProblemException if another product has its `sku`
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(ProductId id, NewProduct product, Instant now, SearchTexts.Terms terms) {
        addAll(Map.of(id, product), now, terms);
    }

    /// Like [#add], with the same few statements for any number of products.
    @Transactional(propagation = Propagation.MANDATORY)
    public void addAll(Map<ProductId, NewProduct> products, Instant now, SearchTexts.Terms terms) {
        if (products.isEmpty()) {
            return;
        }
        var added = products.entrySet();
        store(
                added.stream()
                        .map(it -> new CatalogueEntry(it.getKey(), it.getValue(), now))
                        .toList());
        searchTexts.addFor(products, terms);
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
                .param("units", ints(added, it -> it.getValue().initialStock()))
                .param("forSale", booleans(added, it -> it.getValue().startsOnSale()))
                .param("now", utc(now))
                .update();
    }

    /// @return false if there is no such product
    /// @throws ProblemException if another product has that `sku`, or if the change would make
    ///   another wine of one that is offered or ordered
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean change(
            ProductId id, ProductChange change, Instant now, SearchTexts.Terms terms) {
        return changeAll(Map.of(id, change), now, terms) > 0;
    }

    /// Like [#change], for any number of products.
    ///
    /// @return how many of them exist
    @Transactional(propagation = Propagation.MANDATORY)
    public int changeAll(
            Map<ProductId, ProductChange> changes, Instant now, SearchTexts.Terms terms) {
        if (changes.isEmpty()) {
            return 0;
        }
        var found =
                entries.findLockedByIdInOrderById(
                        changes.keySet().stream().map(ProductId::value).toList());
        Map<ProductId, Long> endedPrices = new HashMap<>();
        for (var entry : found) {
            var id = new ProductId(entry.getId());
            long priceBefore = entry.price();
            var bottlingBefore = entry.bottling();
            entry.apply(Objects.requireNonNull(changes.get(id)), now);
            requireSameWine(id, bottlingBefore.differencesTo(entry.bottling()));
            if (entry.price() != priceBefore) {
                endedPrices.put(id, priceBefore);
            }
        }
        store(found);
        formerPrices.add(endedPrices, now);
        changes.forEach((id, change) -> {
            if (change.priceBefore() != null) {
                formerPrices.disown(id);
            }
        });
        formerPrices.offeredFrom(
                changes.entrySet().stream()
                        .filter(it -> Boolean.TRUE.equals(it.getValue().forSale()))
                        .map(Map.Entry::getKey)
                        .toList(),
                now);
        searchTexts.refresh(changes.keySet(), terms);
        return found.size();
    }

    /// Writes the rows at once, because the SQL that follows reads them or refers to them.
    private void store(List<CatalogueEntry> changed) {
        try {
            entries.saveAllAndFlush(changed);
        } catch (DuplicateKeyException e) {
            // Ids are new, so the sku is the only key that can be taken.
            throw ProblemException.invalid(
                    "sku",
                    (changed.size() == 1 ? changed.getFirst().sku() : "one of them")
                            + " is the number of another wine");
        }
        // An import stores thousands of entries, and each flush would check all earlier ones again.
        changed.forEach(entityManager::detach);
    }

    private void requireSameWine(ProductId id, List<String> changed) {
        if (!changed.isEmpty() && commitments.existForLocked(id)) {
            throw new ProblemException(
                    ProductProblem.PRODUCT_OFFERED_OR_ORDERED,
                    "A sale offers this wine, or customers have ordered it. Add the other vintage or size as a wine of its own",
                    Map.of("fields", changed));
        }
    }
}
