package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Deletes a product that was entered by mistake, with its stock and ledger (ADR 50). A command
/// that is waiting for the stock's lock at that moment gets the reply for an unknown product.
@Component
@Transactional
class DeleteProductHandler {

    private static final Logger log = LoggerFactory.getLogger(DeleteProductHandler.class);

    private static final List<String> OWN_TABLES =
            List.of(
                    "search_term",
                    "former_price",
                    "product_photo",
                    "ad_suspension",
                    "stock_movement",
                    "stock");

    private final JdbcClient jdbc;

    DeleteProductHandler(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Outcome handle(ProductId id) {
        // The product is locked before its stock, as in every other change. The lock is not "for
        // update" yet, because a transaction that has locked the stock may need the product for a
        // foreign key.
        if (!finds("select from product where id = :id for no key update", id)) {
            return Outcome.UNKNOWN_PRODUCT;
        }
        lock("select from stock where product_id = :id for update", id);

        if (finds("select from stock_hold where product_id = :id limit 1", id)) {
            return Outcome.ORDERED;
        }
        if (finds(
                """
                select from stock_earmark where product_id = :id
                union all
                select from stock_allotment where product_id = :id and state = 'OPEN'
                """,
                id)) {
            return Outcome.IN_EVENT;
        }
        if (finds(
                """
                select from replenishment where product_id = :id
                union all
                select from factory_delivery where product_id = :id
                """,
                id)) {
            return Outcome.AT_FACTORY;
        }

        // This lock waits for other transactions that refer to the product without locking its
        // stock.
        lock("select from product where id = :id for update", id);
        OWN_TABLES.forEach(table -> delete("delete from " + table + " where product_id = :id", id));
        delete("delete from product where id = :id", id);
        log.atInfo().addKeyValue("productId", id).log("product deleted");
        return Outcome.DELETED;
    }

    private boolean finds(String query, ProductId id) {
        return !jdbc.sql(query).param("id", id.value()).query().listOfRows().isEmpty();
    }

    private void lock(String query, ProductId id) {
        jdbc.sql(query).param("id", id.value()).query().listOfRows();
    }

    private void delete(String statement, ProductId id) {
        jdbc.sql(statement).param("id", id.value()).update();
    }

    enum Outcome {
        DELETED,
        UNKNOWN_PRODUCT,
        /// The product was ordered. Orders that have ended count too, because their customers still
        /// see the product.
        ORDERED,
        IN_EVENT,
        AT_FACTORY
    }
}
