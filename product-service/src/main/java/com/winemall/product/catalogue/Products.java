package com.winemall.product.catalogue;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.ProductId;
import com.winemall.starter.web.ProblemException;
import jakarta.persistence.EntityManager;
import java.time.Instant;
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

    Products(
            CatalogueEntries entries,
            EntityManager entityManager,
            JdbcClient jdbc,
            SearchTexts searchTexts) {
        this.entries = entries;
        this.entityManager = entityManager;
        this.jdbc = jdbc;
        this.searchTexts = searchTexts;
    }

    /// Adds a product with its stock and the stock's first movement.
    ///
    /// @throws ProblemException if another product has its `sku`
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(ProductId id, NewProduct product, Instant now, SearchTexts.Terms terms) {
        store(new CatalogueEntry(id, product, now));
        searchTexts.refresh(id, terms);
        jdbc.sql("insert into stock (product_id, on_hand) values (:id, :units)")
                .param("id", id.value())
                .param("units", product.initialStock())
                .update();
        jdbc.sql(
                        """
                        insert into stock_movement (product_id, kind, quantity, reference, at)
                        values (:id, 'INITIAL', :units, 'initial', :now)
                        """)
                .param("id", id.value())
                .param("units", product.initialStock())
                .param("now", utc(now))
                .update();
    }

    /// @return false if there is no such product
    /// @throws ProblemException if another product has that `sku`
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean change(
            ProductId id, ProductChange change, Instant now, SearchTexts.Terms terms) {
        var entry = entries.findLockedById(id.value()).orElse(null);
        if (entry == null) {
            return false;
        }
        long priceBefore = entry.price();
        entry.apply(change, now);
        store(entry);
        if (entry.price() != priceBefore) {
            keepFormerPrice(id, priceBefore, now);
        }
        searchTexts.refresh(id, terms);
        return true;
    }

    /// Writes the row at once, because the SQL that follows reads it or refers to it.
    private void store(CatalogueEntry entry) {
        try {
            entries.saveAndFlush(entry);
        } catch (DuplicateKeyException e) {
            // Ids are new, so the sku is the only key that can be taken.
            throw ProblemException.invalid("sku", entry.sku() + " is the number of another wine");
        }
        // An import stores thousands of entries, and each flush would check all earlier ones again.
        entityManager.detach(entry);
    }

    private void keepFormerPrice(ProductId id, long price, Instant now) {
        jdbc.sql(
                        """
                        insert into former_price (product_id, ended_at, price)
                        values (:id, :now, :price)
                        on conflict (product_id, ended_at) do nothing
                        """)
                .param("id", id.value())
                .param("now", utc(now))
                .param("price", price)
                .update();
    }
}
