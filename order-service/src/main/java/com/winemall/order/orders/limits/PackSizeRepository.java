package com.winemall.order.orders.limits;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.ProductEvent.PackSizeChanged;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.lock.QueryLock;
import com.winemall.starter.database.pubsub.ChannelListener;
import com.winemall.starter.database.pubsub.PostgresPubSub;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// How many bottles one unit of a wine has. The lines of an order get this with their prices, so
/// this read model of product-service's sizes serves what is decided before that: limits, and
/// offers. Stores the pack sizes in the table `pack_size`, and keeps them in memory. Each instance
/// reads them again when it is notified of a change, or may have missed a notification.
@Component
public class PackSizeRepository implements ChannelListener {

    private static final String CHANNEL = "pack_size_changed";

    private final JdbcClient jdbc;
    private final PostgresPubSub notifications;
    private final QueryLock lock = new QueryLock();
    private volatile @Nullable Map<ProductId, Integer> sizes;

    PackSizeRepository(JdbcClient jdbc, PostgresPubSub notifications) {
        this.jdbc = jdbc;
        this.notifications = notifications;
    }

    /// Returns 1 for single bottles and for an unknown wine, and 0 for goods. This needs no query.
    public int of(ProductId product) {
        if (sizes == null) {
            resync();
        }
        return Objects.requireNonNull(sizes).getOrDefault(product, 1);
    }

    /// Stores the sizes that are newer than the stored ones, in the caller's transaction.
    public void store(List<PackSizeChanged> events) {
        // Sorted by id, so that two instances cannot deadlock.
        events.stream()
                .sorted(Comparator.comparing(PackSizeChanged::productId))
                .forEach(this::upsert);
        notifications.sendWithCommit(CHANNEL, List.of("changed"));
    }

    /// Stores a pack size whose event was lost, whatever the version of the stored one is.
    void replace(PackSizeChanged event) {
        jdbc.sql("delete from pack_size where product_id = ?")
                .param(event.productId().value())
                .update();
        store(List.of(event));
    }

    private void upsert(PackSizeChanged event) {
        jdbc.sql(
                        """
                        insert into pack_size (product_id, bottles, version) values (?, ?, ?)
                        on conflict (product_id) do update
                        set bottles = excluded.bottles, version = excluded.version
                        where pack_size.version < excluded.version
                        """)
                .params(event.productId().value(), event.packSize(), event.version())
                .update();
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String payload) {
        resync();
    }

    /// This method takes a lock, so that rows that were read earlier never replace those that were
    /// read later.
    @Override
    public void resync() {
        lock.run(this::reload);
    }

    private void reload() {
        sizes =
                jdbc.sql("select product_id, bottles from pack_size")
                        .query(RecordMapper.toMap(ProductId.class, Integer.class));
    }

    public boolean isGoods(ProductId product) {
        return of(product) == 0;
    }
}
