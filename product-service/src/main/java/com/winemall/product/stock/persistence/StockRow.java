package com.winemall.product.stock.persistence;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.product.TitleColumns;
import com.winemall.product.stock.core.Deficit;
import com.winemall.product.stock.core.ReorderPolicy;
import com.winemall.product.stock.core.Stock;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A row of `stock s` joined with `product p`.
record StockRow(
        ProductId productId,
        LocalizedText title,
        int packSize,
        int bottleMl,
        long price,
        int onHand,
        int held,
        int waiting,
        int openUnits,
        boolean forSale,
        long backorderSeq,
        long version,
        Deficit deficit,
        @Nullable ReorderPolicy reorder) {

    static final String COLUMNS =
            """
            s.product_id, p.title, p.pack_size, p.bottle_ml, p.price, s.on_hand, s.held, s.waiting,
            s.open_units, s.for_sale, s.backorder_seq, s.version, s.missing, s.shortage_version,
            case when s.missing > 0 then s.short_orders end as short_orders, p.reorder_quantity,
            case when p.reorder_quantity is not null then coalesce(p.reorder_point, -1) end as reorder_point
            """;

    private static final RecordMapper<StockRow> MAPPER =
            RecordMapper.of(StockRow.class)
                    .flatten(Deficit.class, ReorderPolicy.class)
                    .rename("deficit.units", "missing")
                    .rename("deficit.orders", "short_orders")
                    .nullFor("deficit.orders", List.of())
                    .rename("deficit.version", "shortage_version")
                    .rename("reorder.point", "reorder_point")
                    .rename("reorder.quantity", "reorder_quantity");

    static Stock read(ResultSet row, int number) throws SQLException {
        return MAPPER.mapRow(row, number).toStock();
    }

    private Stock toStock() {
        return new Stock(
                        productId,
                        TitleColumns.withKorean(title),
                        price,
                        onHand,
                        held,
                        waiting,
                        openUnits,
                        forSale,
                        backorderSeq,
                        version,
                        reorder)
                .inPacksOf(packSize)
                .inBottlesOf(bottleMl)
                .withDeficit(deficit);
    }
}
