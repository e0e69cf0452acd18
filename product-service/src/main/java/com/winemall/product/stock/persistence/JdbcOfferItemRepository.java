package com.winemall.product.stock.persistence;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.stock.OfferItemRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcOfferItemRepository implements OfferItemRepository {

    private final JdbcClient jdbc;

    JdbcOfferItemRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void add(SaleId offer, SaleId item) {
        jdbc.sql("insert into offer_item (offer_id, sale_id) values (?, ?) on conflict do nothing")
                .params(offer.value(), item.value())
                .update();
    }

    @Override
    public SaleId offerOf(SaleId item) {
        return jdbc.sql("select offer_id as value from offer_item where sale_id = ?")
                .param(item.value())
                .query(RecordMapper.of(SaleId.class))
                .optional()
                .orElse(item);
    }

    @Override
    public SaleId itemOf(SaleId offer, ProductId wine) {
        return jdbc.sql(
                        """
                        select sale_id as value
                        from offer_item
                        join (select sale_id from stock_earmark where product_id = :wine and requested > 0
                              union
                              select sale_id from stock_allotment
                              where product_id = :wine and state = 'OPEN') as selling using (sale_id)
                        where offer_id = :offer
                        order by sale_id desc
                        limit 1
                        """)
                .param("offer", offer.value())
                .param("wine", wine.value())
                .query(RecordMapper.of(SaleId.class))
                .optional()
                .orElse(offer);
    }
}
