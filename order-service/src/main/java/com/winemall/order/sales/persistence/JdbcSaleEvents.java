package com.winemall.order.sales.persistence;

import static com.winemall.starter.jdbc.Rows.instant;
import static com.winemall.starter.jdbc.Rows.instantOrNull;
import static com.winemall.starter.jdbc.Rows.seconds;
import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.texts;
import static com.winemall.starter.jdbc.SqlTable.column;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.ProductId;
import com.winemall.order.sales.EventPlan;
import com.winemall.order.sales.EventStatus;
import com.winemall.order.sales.EventTimes;
import com.winemall.order.sales.Safeguards;
import com.winemall.order.sales.SaleEvent;
import com.winemall.order.sales.SaleEvents;
import com.winemall.order.sales.Tier;
import com.winemall.starter.jdbc.SqlTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

@Repository
class JdbcSaleEvents implements SaleEvents {

    private static final String SELECT =
            """
            select id, name, product_id, quantity, price, starts_at, ends_at, per_customer,
                   waiting_line, arrivals_per_second, tiers, status, opens_at, allotments,
                   available, created_at, payment_window_seconds, lottery_seconds,
                   confirmed_before, bought_before, reviewed,
                   least(due_at, case when status = 'SCHEDULED' then earmark_at end) as due_at
            from sale_event
            """;

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final TypeReference<List<Tier>> TIERS = new TypeReference<>() {};

    private final JdbcClient jdbc;
    private final EventTimes times;
    private final SqlTable<SaleEvent> table =
            new SqlTable<>(
                    "sale_event",
                    "id",
                    List.of(
                            column("id", "uuid", SaleEvent::id),
                            column("name", "text", it -> it.plan().name()),
                            column("product_id", "uuid", it -> it.plan().productId()),
                            column("quantity", "integer", it -> it.plan().quantity()),
                            column("price", "bigint", it -> it.plan().price()),
                            column("starts_at", "timestamptz", it -> it.plan().startsAt()),
                            column("ends_at", "timestamptz", it -> it.plan().endsAt()),
                            column("per_customer", "integer", it -> it.plan().perCustomer()),
                            column("waiting_line", "boolean", it -> it.plan().waitingLine()),
                            column(
                                    "arrivals_per_second",
                                    "integer",
                                    it -> it.plan().arrivalsPerSecond()),
                            column("tiers", "jsonb", it -> json(it.plan().tiers())),
                            column(
                                    "payment_window_seconds",
                                    "bigint",
                                    it -> seconds(it.plan().paymentWindow())),
                            column(
                                    "lottery_seconds",
                                    "bigint",
                                    it -> seconds(it.plan().safeguards().lotteryWindow())),
                            column(
                                    "confirmed_before",
                                    "timestamptz",
                                    it -> it.plan().safeguards().confirmedBefore()),
                            column(
                                    "bought_before",
                                    "boolean",
                                    it -> it.plan().safeguards().boughtBefore() != null),
                            column(
                                    "reviewed",
                                    "boolean",
                                    it -> it.plan().safeguards().reviewed() != null),
                            column("status", "text", SaleEvent::status),
                            column("opens_at", "timestamptz", SaleEvent::opensAt),
                            column("allotments", "integer", SaleEvent::allotments),
                            column("available", "integer", SaleEvent::available),
                            column("due_at", "timestamptz", this::dueAt),
                            column("earmark_at", "timestamptz", this::earmarkAt),
                            column("created_at", "timestamptz", SaleEvent::createdAt)));

    JdbcSaleEvents(JdbcClient jdbc, EventTimes times) {
        this.jdbc = jdbc;
        this.times = times;
    }

    @Override
    public void store(Collection<SaleEvent> events) {
        table.store(jdbc, events);
    }

    /// An older version allots a planned event as soon as `due_at` has come, so an earlier time to
    /// repeat its earmark has a column of its own.
    private @Nullable Instant earmarkAt(SaleEvent event) {
        var due = event.dueAt();
        boolean isForEarmark =
                event.status() == EventStatus.SCHEDULED
                        && due != null
                        && due.isBefore(event.allotsAt(times));
        return isForEarmark ? due : null;
    }

    private @Nullable Instant dueAt(SaleEvent event) {
        return earmarkAt(event) == null ? event.dueAt() : event.allotsAt(times);
    }

    @Override
    public Map<EventId, SaleEvent> lock(Set<EventId> ids) {
        return jdbc
                .sql(SELECT + "where id = any(:ids::uuid[]) order by id for update")
                .param("ids", texts(ids, EventId::value))
                .query(JdbcSaleEvents::event)
                .list()
                .stream()
                .collect(Collectors.toMap(SaleEvent::id, event -> event));
    }

    @Override
    public List<SaleEvent> lockDue(Instant now, int max) {
        return jdbc.sql(
                        SELECT
                                + """
                                where due_at <= :now
                                   or status = 'SCHEDULED' and allotments = 0
                                   or status = 'SCHEDULED' and earmark_at <= :now
                                order by due_at
                                limit :max
                                for update skip locked
                                """)
                .param("now", utc(now))
                .param("max", max)
                .query(JdbcSaleEvents::event)
                .list();
    }

    @Override
    public Optional<SaleEvent> find(EventId id) {
        return jdbc.sql(SELECT + "where id = :id")
                .param("id", id.value())
                .query(JdbcSaleEvents::event)
                .optional();
    }

    @Override
    public Optional<SaleEvent> findUndeleted(EventId id) {
        return jdbc.sql(SELECT + "where id = :id and deleted_at is null")
                .param("id", id.value())
                .query(JdbcSaleEvents::event)
                .optional();
    }

    @Override
    public void markDeleted(EventId id, Instant now) {
        jdbc.sql("update sale_event set deleted_at = :now where id = :id")
                .param("id", id.value())
                .param("now", utc(now))
                .update();
    }

    @Override
    public boolean hasCustomers(EventId id) {
        return jdbc.sql(
                        """
                        select exists (select from place where pool_id = :id)
                               or exists (select from customer_order where event_id = :id)
                        """)
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    @Override
    public Set<CustomerId> buyersBefore(Instant time, Collection<CustomerId> among) {
        return jdbc.sql(
"""
select distinct customer_id
from customer_order
where customer_id = any(:ids::uuid[]) and placed_at < :time
  and status in ('PREPARING', 'SHIPPING', 'DELIVERED', 'READY', 'COLLECTED')
  and refunded is not true and hold is null
""")
                .param("ids", texts(among, CustomerId::value))
                .param("time", utc(time))
                .query((row, _) -> new CustomerId(row.getObject("customer_id", UUID.class)))
                .set();
    }

    @Override
    public Set<CustomerId> formerCustomers(Collection<CustomerId> among) {
        return jdbc.sql(
                        "select customer_id from former_customer where customer_id = any(:ids::uuid[])")
                .param("ids", texts(among, CustomerId::value))
                .query((row, _) -> new CustomerId(row.getObject("customer_id", UUID.class)))
                .set();
    }

    @Override
    public boolean isHeir(EventId id) {
        return jdbc.sql(
                        """
                        select exists (select
                                       from allocation
                                       where release_id = :id and status <> 'CLOSED')
                        """)
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    @Override
    public List<SaleEvent> withOpenPools() {
        return jdbc.sql(SELECT + "where status in ('OPEN', 'CLOSING')")
                .query(JdbcSaleEvents::event)
                .list();
    }

    @Override
    public List<SaleEvent> page(@Nullable UUID after, long offset, int size) {
        return jdbc.sql(
                        SELECT
                                + """
                                where deleted_at is null
                                  and (:after::uuid is null or id < :after::uuid)
                                order by id desc
                                offset :offset
                                limit :size
                                """)
                .param("after", after)
                .param("offset", offset)
                .param("size", size)
                .query(JdbcSaleEvents::event)
                .list();
    }

    @Override
    public long count() {
        return jdbc.sql("select count(*) from sale_event where deleted_at is null")
                .query(Long.class)
                .single();
    }

    @Override
    public Set<EventId> withUndecidedOrders(Set<EventId> of) {
        if (of.isEmpty()) {
            return Set.of();
        }
        return jdbc.sql(
                        """
                        select wanted.id
                        from unnest(:ids::uuid[]) as wanted (id)
                        where exists (
                            select
                            from customer_order
                            where event_id = wanted.id
                            and status = 'PENDING')
                        """)
                .param("ids", texts(of, EventId::value))
                .query((row, _) -> new EventId(row.getObject("id", UUID.class)))
                .set();
    }

    private static @Nullable String json(List<Tier> tiers) {
        return tiers.isEmpty() ? null : JSON.writeValueAsString(tiers);
    }

    private static List<Tier> tiers(@Nullable String json) {
        return json == null ? List.of() : JSON.readValue(json, TIERS);
    }

    private static Safeguards safeguards(ResultSet row) throws SQLException {
        var window = row.getObject("lottery_seconds", Long.class);
        return new Safeguards(
                window == null ? null : Duration.ofSeconds(window),
                instantOrNull(row, "confirmed_before"),
                row.getBoolean("bought_before"),
                row.getBoolean("reviewed"));
    }

    private static SaleEvent event(ResultSet row, int number) throws SQLException {
        var window = row.getObject("payment_window_seconds", Long.class);
        return new SaleEvent(
                new EventId(row.getObject("id", UUID.class)),
                new EventPlan(
                        row.getString("name"),
                        new ProductId(row.getObject("product_id", UUID.class)),
                        row.getInt("quantity"),
                        row.getObject("price", Long.class),
                        instant(row, "starts_at"),
                        instant(row, "ends_at"),
                        row.getInt("per_customer"),
                        row.getBoolean("waiting_line"),
                        row.getObject("arrivals_per_second", Integer.class),
                        tiers(row.getString("tiers")),
                        window == null ? null : Duration.ofSeconds(window),
                        safeguards(row)),
                EventStatus.valueOf(row.getString("status")),
                instant(row, "opens_at"),
                row.getInt("allotments"),
                row.getObject("available", Integer.class),
                instantOrNull(row, "due_at"),
                instant(row, "created_at"));
    }
}
