package com.winemall.order.orders.queries;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.changes.ChangeNumberRepository;
import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Keeps the read models `ordered_title`, `order_recipient` and `customer_spending` up to date. It
/// follows the change feed, so a checkout never waits for it (ADR 36).
@Component
class OrderProjectionJob implements PollingJob {

    private final JdbcClient jdbc;
    private final ChangeNumberRepository changes;
    private final BuyerRepository buyers;

    OrderProjectionJob(JdbcClient jdbc, ChangeNumberRepository changes, BuyerRepository buyers) {
        this.jdbc = jdbc;
        this.changes = changes;
        this.buyers = buyers;
    }

    @Override
    public String jobName() {
        return "order-projection";
    }

    @Override
    public String dueCondition() {
        return ChangeNumberRepository.LAST_COMMITTED
                + " > (select change_number from projection_cursor)";
    }

    @Override
    public int batchMax() {
        return 2_000;
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(10);
    }

    @Override
    public int handleDue(int max) {
        var read =
                jdbc.sql("select change_number from projection_cursor for update skip locked")
                        .query(Long.class)
                        .optional()
                        .map(cursor -> changes.after(cursor, max))
                        .orElse(List.of());
        if (read.isEmpty()) {
            return 0;
        }
        var orders = read.stream().map(ChangeNumberRepository.Change::orderId).distinct().toList();
        addTitles(orders);
        updateRecipients(orders);
        buyers.updateSpendingFor(orders);
        jdbc.sql("update projection_cursor set change_number = ?")
                .param(read.getLast().number())
                .update();
        return read.size();
    }

    private void updateRecipients(List<OrderId> orders) {
        jdbc.sql(
                        """
                        with changed as (
                            select id, fulfilment #>> '{address,recipient}' as name from customer_order
                            where id = any(array(select unnest(:ids::uuid[])))
                        ), removed as (
                            delete from order_recipient
                            where order_id = any(array(select id from changed where name is null))
                        )
                        insert into order_recipient (order_id, name)
                        select id, name from changed where name is not null
                        on conflict (order_id) do update set name = excluded.name, search_text = null
                        where order_recipient.name <> excluded.name
                        """)
                .param("ids", texts(orders, OrderId::value))
                .update();
    }

    private void addTitles(List<OrderId> orders) {
        jdbc.sql(
                        """
                        insert into ordered_title (product_id, title)
                        select product_id::uuid, lower(title #>> '{}')
                        from (select distinct line ->> 'productId' as product_id, line -> 'title' as titles
                              from customer_order, jsonb_array_elements(lines) as line
                              where id = any(array(select unnest(:ids::uuid[])))) as ordered,
                             jsonb_path_query(titles, '$.* ? (@ != null)') as title
                        on conflict do nothing
                        """)
                .param("ids", texts(orders, OrderId::value))
                .update();
    }
}
