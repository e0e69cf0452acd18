package com.winemall.order.sales.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTable.column;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;
import static com.winemall.starter.database.jdbc.SqlTimes.seconds;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.rules.SaleRecordRepository;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleCancellation;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.Shrinkage;
import com.winemall.order.sales.core.sale.Tier;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.settings.OfferedMethod;
import com.winemall.starter.database.jdbc.SqlTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

@Repository
class JdbcSaleRepository implements SaleRepository {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final TypeReference<List<OfferedMethod>> METHODS = new TypeReference<>() {};
    private static final TypeReference<List<Tier>> TIERS = new TypeReference<>() {};

    private static final SqlTable<Sale> TABLE =
            new SqlTable<>(
                    "sale",
                    "id",
                    List.of(
                            column("id", "uuid", Sale::id),
                            column("offer_id", "uuid", it -> it.item().offerId()),
                            column("item_position", "integer", it -> it.item().position()),
                            column("minimum_bottles", "integer", it -> it.plan().minimumBottles()),
                            column(
                                    "ballot_terms",
                                    "jsonb",
                                    it ->
                                            it.plan().ballot() == null
                                                    ? null
                                                    : JSON.writeValueAsString(it.plan().ballot())),
                            column("kind", "text", Sale::kind),
                            column("name", "text", it -> it.plan().name()),
                            column("product_id", "uuid", it -> it.plan().productId()),
                            column("quantity", "integer", it -> it.plan().quantity()),
                            column("price", "bigint", it -> it.plan().price()),
                            column("starts_at", "timestamptz", it -> it.plan().startsAt()),
                            column("ends_at", "timestamptz", it -> it.plan().endsAt()),
                            column("per_customer", "integer", it -> it.plan().perCustomer()),
                            column("has_waitlist", "boolean", it -> it.plan().hasWaitlist()),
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
                                    "payment_methods",
                                    "jsonb",
                                    it -> json(it.plan().paymentMethods())),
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
                            column("offer_message", "text", it -> it.plan().message()),
                            column(
                                    "wine_title",
                                    "jsonb",
                                    it ->
                                            it.wine() == null
                                                    ? null
                                                    : JSON.writeValueAsString(it.wine())),
                            column("status", "text", Sale::status),
                            column("opens_at", "timestamptz", Sale::opensAt),
                            column("leftover", "text", it -> it.leftover().to()),
                            column(
                                    "target_release_id",
                                    "uuid",
                                    it -> it.leftover().targetReleaseId()),
                            column("target_release_item_id", "uuid", it -> it.leftover().itemId()),
                            column("requests", "integer", Sale::requests),
                            column("grows_to", "integer", Sale::growsTo),
                            column("unit_ml", "integer", Sale::unitMl),
                            column("available", "integer", Sale::available),
                            column("returned", "integer", it -> it.shrinkage().returned()),
                            column("written_off", "integer", it -> it.shrinkage().writtenOff()),
                            column("pos_taken", "integer", it -> it.shrinkage().taken()),
                            column("pos_shortfall", "integer", it -> it.shrinkage().shortfall()),
                            column("write_off_reason", "text", it -> it.shrinkage().reason()),
                            column(
                                    "written_off_at",
                                    "timestamptz",
                                    it -> it.shrinkage().writtenOffAt()),
                            column(
                                    "shrinkage_confirmed",
                                    "boolean",
                                    it -> it.shrinkage().confirmed()),
                            column("offered_at", "timestamptz", it -> it.offers().sentAt()),
                            column("reminded", "boolean", it -> it.offers().reminded()),
                            column("ticket", "bigint", it -> it.offers().ticket()),
                            column(
                                    "offers_count_from",
                                    "timestamptz",
                                    it -> it.offers().countFrom()),
                            column("cancellation_message", "text", Sale::cancellationMessage),
                            column(
                                    "cancelled_at",
                                    "timestamptz",
                                    ofCancellation(SaleCancellation::requestedAt)),
                            column(
                                    "notified_until",
                                    "uuid",
                                    ofCancellation(SaleCancellation::notifiedUntil)),
                            column(
                                    "notified",
                                    "integer",
                                    it ->
                                            it.cancellation() == null
                                                    ? 0
                                                    : it.cancellation().notified()),
                            column(
                                    "cancellation_due_at",
                                    "timestamptz",
                                    ofCancellation(SaleCancellation::dueAt)),
                            column("due_at", "timestamptz", Sale::dueAt),
                            column("created_at", "timestamptz", Sale::createdAt),
                            column("deleted_at", "timestamptz", Sale::deletedAt)));

    private static final String SELECT = "select " + TABLE.names() + " from sale ";

    private static final String LISTED =
            """
            where (kind = 'ALLOCATION') = (:kind = 'ALLOCATION')
              and id = offer_id and deleted_at is null
              and (not :onlyCurrent or id in (
                  select offer_id from sale where status in ('SCHEDULED', 'ALLOTTING', 'OPEN')))
            """;

    /// The first key of the advisory locks on the lists of allocations and ballots.
    private static final int LIST_LOCKS = 151;

    private final JdbcClient jdbc;
    private final JdbcAllocationRepository allocations;
    private final JdbcAllocationRequestRepository requests;
    private final JdbcBallotRepository ballots;

    JdbcSaleRepository(
            JdbcClient jdbc,
            JdbcAllocationRepository allocations,
            JdbcAllocationRequestRepository requests,
            JdbcBallotRepository ballots) {
        this.jdbc = jdbc;
        this.allocations = allocations;
        this.requests = requests;
        this.ballots = ballots;
    }

    private static Function<Sale, @Nullable Object> ofCancellation(
            Function<SaleCancellation, @Nullable Object> field) {
        return sale -> sale.cancellation() == null ? null : field.apply(sale.cancellation());
    }

    @Override
    public void store(Sale sale) {
        TABLE.store(jdbc, List.of(sale));
    }

    @Override
    public void store(SaleId id, SaleEffects effects) {
        allocations.store(id, effects);
        requests.storeDecided(effects.requests());
    }

    /// The first row stands for its offer, so the others are locked only after it. The second
    /// statement also sees an item that was added while the first one waited.
    @Override
    public List<Offer> lock(Set<SaleId> items) {
        lockRows("id", items);
        return excludingShares(Offer.of(lockRows("offer_id", items)));
    }

    private List<Sale> lockRows(String column, Set<SaleId> items) {
        return jdbc.sql(
                        SELECT
                                + """
                                where %s in (select offer_id from sale where id = any(:ids::uuid[]))
                                order by id for no key update
                                """
                                        .formatted(column))
                .param("ids", texts(items, SaleId::value))
                .query(JdbcSaleRepository::sale)
                .list();
    }

    @Override
    public Optional<Offer> lockDue(Instant now) {
        return jdbc.sql(
                        """
                        select offer.id from sale item join sale offer on offer.id = item.offer_id
                        where least(item.due_at, item.cancellation_due_at) <= :now
                        order by least(item.due_at, item.cancellation_due_at)
                        limit 1
                        for no key update of offer skip locked
                        """)
                .param("now", utc(now))
                .query((row, _) -> new SaleId(row.getObject("id", UUID.class)))
                .optional()
                .map(id -> excludingShares(Offer.of(lockRows("offer_id", Set.of(id)))).getFirst());
    }

    /// Waits for the customers who are changing their shares of these sales, and keeps further ones
    /// waiting. An advisory lock does this, because its queue is fair: a row that is locked `for
    /// share` again and again would keep staff and the polling job out for ever.
    private List<Offer> excludingShares(List<Offer> locked) {
        locked.stream()
                .map(Offer::first)
                .filter(sale -> !sale.isRelease())
                .forEach(sale -> lockList(jdbc, "pg_advisory_xact_lock", sale.id()));
        return locked;
    }

    static void lockList(JdbcClient jdbc, String function, SaleId id) {
        jdbc.sql("select %s(:space, :id)".formatted(function))
                .param("space", LIST_LOCKS)
                .param("id", id.value().hashCode())
                .query((_, _) -> true)
                .list();
    }

    @Override
    public AllocationBalances balancesOf(SaleId id, Set<CustomerId> customers) {
        return allocations.balancesOf(id, customers);
    }

    @Override
    public Optional<Offer> lockShares(SaleId id, Set<CustomerId> customers) {
        lockList(jdbc, "pg_advisory_xact_lock_shared", id);
        var offer = findOffer(id);
        offer.ifPresent(
                it -> it.items().forEach(item -> allocations.lockShares(item.id(), customers)));
        return offer;
    }

    @Override
    public Optional<Offer> findOffer(SaleId id) {
        var items =
                jdbc.sql(SELECT + "where offer_id = :id")
                        .param("id", id.value())
                        .query(JdbcSaleRepository::sale)
                        .list();
        return items.isEmpty() ? Optional.empty() : Optional.of(new Offer(items));
    }

    @Override
    public List<Offer> offersOf(List<Sale> items) {
        var ids = items.stream().map(it -> it.item().offerId()).distinct().toList();
        return Offer.of(
                jdbc.sql(
                                SELECT
                                        + """
                                        where offer_id = any(:ids::uuid[])
                                        order by array_position(:ids::uuid[], offer_id)
                                        """)
                        .param("ids", texts(ids, SaleId::value))
                        .query(JdbcSaleRepository::sale)
                        .list());
    }

    @Override
    public SaleRecordRepository.OrderCounts orderCounts(List<SaleId> items) {
        return JdbcSaleRecordRepository.orderCounts(jdbc, items);
    }

    @Override
    public SaleRecordRepository recordsOf(SaleId id) {
        return new JdbcSaleRecordRepository(id, jdbc, allocations, requests, ballots.recordsOf(id));
    }

    @Override
    public List<SaleId> withOffersCountingBefore(Instant time, int max) {
        return jdbc.sql(
                        """
                        select id from sale
                        where status = 'OPEN' and coalesce(offers_count_from, offered_at) < :time
                        limit :max
                        """)
                .param("time", utc(time))
                .param("max", max)
                .query((row, _) -> new SaleId(row.getObject("id", UUID.class)))
                .list();
    }

    @Override
    public List<Sale> withOpenPools() {
        return jdbc.sql(SELECT + "where kind = 'RELEASE' and status in ('OPEN', 'CLOSING')")
                .query(JdbcSaleRepository::sale)
                .list();
    }

    @Override
    public List<Sale> currentReleases() {
        return jdbc.sql(
                        SELECT
                                + """
                                where kind <> 'ALLOCATION' and status in ('SCHEDULED', 'ALLOTTING', 'OPEN')
                                """)
                .query(JdbcSaleRepository::sale)
                .list();
    }

    @Override
    public List<Sale> lastingBeyond(Instant time) {
        return jdbc.sql(SELECT + "where greatest(ends_at, cancelled_at) > :time")
                .param("time", utc(time))
                .query(JdbcSaleRepository::sale)
                .list();
    }

    @Override
    public List<Sale> page(
            SaleKind kind, boolean onlyCurrent, @Nullable UUID after, long offset, int size) {
        return jdbc.sql(
                        SELECT
                                + LISTED
                                + """
                                  and (:after::uuid is null or id < :after::uuid)
                                order by id desc offset :offset limit :size
                                """)
                .param("kind", kind.name())
                .param("onlyCurrent", onlyCurrent)
                .param("after", after)
                .param("offset", offset)
                .param("size", size)
                .query(JdbcSaleRepository::sale)
                .list();
    }

    @Override
    public long count(SaleKind kind, boolean onlyCurrent) {
        return jdbc.sql("select count(*) from sale " + LISTED)
                .param("kind", kind.name())
                .param("onlyCurrent", onlyCurrent)
                .query(Long.class)
                .single();
    }

    private static @Nullable String json(List<?> list) {
        return list.isEmpty() ? null : JSON.writeValueAsString(list);
    }

    private static <T> List<T> list(@Nullable String json, TypeReference<List<T>> type) {
        return json == null ? List.of() : JSON.readValue(json, type);
    }

    private static Safeguards safeguards(ResultSet row) throws SQLException {
        var window = row.getObject("lottery_seconds", Long.class);
        return new Safeguards(
                window == null ? null : Duration.ofSeconds(window),
                instantOrNull(row, "confirmed_before"),
                row.getBoolean("bought_before"),
                row.getBoolean("reviewed"));
    }

    private static @Nullable SaleCancellation cancellation(ResultSet row) throws SQLException {
        var message = row.getString("cancellation_message");
        return message == null
                ? null
                : new SaleCancellation(
                        message,
                        instant(row, "cancelled_at"),
                        row.getObject("notified_until", UUID.class),
                        row.getInt("notified"),
                        instantOrNull(row, "cancellation_due_at"));
    }

    private static Leftover leftover(ResultSet row) throws SQLException {
        var targetRelease = row.getObject("target_release_item_id", UUID.class);
        return new Leftover(
                Leftover.Destination.valueOf(row.getString("leftover")),
                targetRelease == null
                        ? null
                        : new SaleId(row.getObject("target_release_id", UUID.class)),
                targetRelease == null ? null : new SaleId(targetRelease));
    }

    private static Sale sale(ResultSet row, int number) throws SQLException {
        var window = row.getObject("payment_window_seconds", Long.class);
        var ballot = row.getString("ballot_terms");
        var title = row.getString("wine_title");
        return new Sale(
                new SaleId(row.getObject("id", UUID.class)),
                SaleKind.valueOf(row.getString("kind")),
                new SalePlan(
                        row.getString("name"),
                        new ProductId(row.getObject("product_id", UUID.class)),
                        row.getInt("quantity"),
                        row.getObject("price", Long.class),
                        instant(row, "starts_at"),
                        instant(row, "ends_at"),
                        row.getInt("per_customer"),
                        row.getBoolean("has_waitlist"),
                        row.getObject("arrivals_per_second", Integer.class),
                        list(row.getString("tiers"), TIERS),
                        window == null ? null : Duration.ofSeconds(window),
                        safeguards(row),
                        row.getString("offer_message"),
                        list(row.getString("payment_methods"), METHODS),
                        row.getInt("minimum_bottles"),
                        ballot == null ? null : JSON.readValue(ballot, BallotTerms.class)),
                title == null ? null : JSON.readValue(title, LocalizedText.class),
                row.getObject("unit_ml", Integer.class),
                leftover(row),
                SaleStatus.valueOf(row.getString("status")),
                instant(row, "opens_at"),
                row.getInt("requests"),
                row.getObject("grows_to", Integer.class),
                row.getObject("available", Integer.class),
                new Shrinkage(
                        row.getInt("returned"),
                        row.getInt("written_off"),
                        row.getString("write_off_reason"),
                        instantOrNull(row, "written_off_at"),
                        row.getBoolean("shrinkage_confirmed"),
                        row.getInt("pos_taken"),
                        row.getInt("pos_shortfall")),
                new Sale.Offers(
                        instantOrNull(row, "offered_at"),
                        row.getBoolean("reminded"),
                        row.getLong("ticket"),
                        instantOrNull(row, "offers_count_from")),
                cancellation(row),
                instantOrNull(row, "due_at"),
                instant(row, "created_at"),
                instantOrNull(row, "deleted_at"),
                new Sale.Item(
                        new SaleId(row.getObject("offer_id", UUID.class)),
                        row.getInt("item_position")));
    }
}
