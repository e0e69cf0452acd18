package com.winemall.product.catalogue;

import com.winemall.contracts.product.ProductEvent.PackSizeChanged;
import com.winemall.product.stock.ProductEvents;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.outbox.Outbox;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Publishes pack sizes for order-service. A polling job does this, so that it makes no difference
/// whether the size came from a form or from a file.
@Component
class PackSizeAnnouncementJob implements PollingJob {

    private final JdbcClient jdbc;
    private final Outbox outbox;

    PackSizeAnnouncementJob(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    @Override
    public String jobName() {
        return "pack-sizes";
    }

    @Override
    public String dueCondition() {
        return """
        (select true from product where pack_size <> announced_pack_size order by id limit 1)
        """;
    }

    @Override
    public int handleDue(int max) {
        var events =
                jdbc.sql(
                                """
                                update product
                                set announced_pack_size = pack_size, pack_size_version = pack_size_version + 1
                                where id = any(array(select id from product where pack_size <> announced_pack_size
                                                     limit :max for no key update skip locked))
                                returning id as product_id, pack_size_version as version, pack_size
                                """)
                        .param("max", max)
                        .query(RecordMapper.of(PackSizeChanged.class))
                        .list();
        outbox.add(events.stream().map(ProductEvents::outgoing).toList());
        return events.size();
    }
}
