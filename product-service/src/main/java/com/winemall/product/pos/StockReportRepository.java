package com.winemall.product.pos;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.core.StockMovement;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import com.winemall.starter.database.jdbc.QueryPlans;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `stock_report`, and what an update reads of the wines and their stock.
@Repository
class StockReportRepository {

    private final JdbcClient jdbc;

    StockReportRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the reference of a report's movement. [#changeFor] and the console know its prefix.
    static String inLedger(UpdateKind kind, StockReport report) {
        return (kind == UpdateKind.COUNT ? "count/" : "till/") + report.reference();
    }

    WineMatcher winesWith(Set<WineNumber> numbers) {
        return new WineMatcher(
                jdbc.sql(
                                """
                                select id, coalesce(sku, '') as sku, coalesce(barcode, '') as barcode, pack_size,
                                       barcode_on_case is true as barcode_on_case,
                                       status = 'ARCHIVED' as archived, title ->> 'en' as title
                                from product
                                where id = any(:ids::uuid[])
                                   or ltrim(lower(sku), '0') = any(:skus::text[])
                                   or ltrim(barcode, '0') = any(:barcodes::text[])
                                """)
                        .param("ids", texts(numbers, WineNumber::id))
                        .param("skus", texts(numbers, WineNumber::skuKey))
                        .param("barcodes", texts(numbers, WineNumber::barcodeKey))
                        .query(RecordMapper.of(WineMatcher.Candidate.class))
                        .list());
    }

    /// Locks the stock of the wines, so that two reports of one reference cannot both be new.
    ///
    /// @return the wines without those that have just been deleted
    Set<ProductId> lock(Set<ProductId> wines) {
        if (wines.size() == UpdateStockHandler.WINES_PER_BATCH) {
            QueryPlans.discard(jdbc);
        }
        return jdbc.sql(
                        "select product_id from stock where product_id = any(:wines::uuid[]) order by 1 for update")
                .param("wines", texts(wines, ProductId::value))
                .query(RecordMapper.column(ProductId.class))
                .set();
    }

    /// Reads what is recorded about the lines of each wine.
    Map<ProductId, RecordedReports> read(
            Map<ProductId, List<UpdateLine>> lines, UpdateKind kind, @Nullable SalesDay day) {
        var reports = reportsLike(lines, kind);
        var counts = countedAt(lines.keySet());
        Map<ProductId, List<SalesDay.Total>> totals =
                day == null ? Map.of() : totals(lines.keySet(), day);
        return lines.keySet().stream()
                .collect(
                        Collectors.toMap(
                                wine -> wine,
                                wine ->
                                        new RecordedReports(
                                                reports.getOrDefault(wine, List.of()),
                                                totals.getOrDefault(wine, List.of()),
                                                counts.get(wine))));
    }

    /// Returns the reports that have the reference of a line, or its [ReceiptKey] and are not days
    /// older.
    private Map<ProductId, List<StockReport>> reportsLike(
            Map<ProductId, List<UpdateLine>> lines, UpdateKind kind) {
        var wanted = flattened(lines);
        return byWine(
                jdbc.sql(
                                """
                                with wanted as (
                                    select * from unnest(:wines::uuid[], :references::text[], :keys::text[], :times::timestamptz[])
                                                  as line (product_id, reference, receipt_key, since))
                                select product_id, reference, report.receipt_key, quantity, at
                                from wanted join stock_report report using (product_id, reference)
                                where kind = :kind
                                union
                                select product_id, reference, receipt_key, quantity, at
                                from (select product_id, receipt_key, min(coalesce(since, '-infinity')) as since
                                      from wanted group by 1, 2) receipt
                                join stock_report using (product_id, receipt_key)
                                where at > since - interval '2 days'
                                """)
                        .param("wines", texts(wanted, Map.Entry::getKey))
                        .param("references", texts(wanted, it -> it.getValue().reference()))
                        .param("keys", texts(wanted, it -> it.getValue().receiptKey()))
                        .param("times", texts(wanted, it -> since(it.getValue())))
                        .param("kind", kind.stored()),
                StockReport.class);
    }

    /// PostgreSQL cannot read every year that a mistyped date may have.
    private static @Nullable Instant since(UpdateLine line) {
        var period = line.period();
        return period == null || period.from().isBefore(Instant.EPOCH) ? null : period.from();
    }

    private static <T extends Record> Map<ProductId, List<T>> byWine(
            JdbcClient.StatementSpec query, Class<T> type) {
        var mapper = RecordMapper.of(type);
        return query
                .query((row, number) -> Map.entry(wineOf(row), mapper.mapRow(row, number)))
                .list()
                .stream()
                .collect(groupingBy(Map.Entry::getKey, mapping(Map.Entry::getValue, toList())));
    }

    private static <T> List<Map.Entry<ProductId, T>> flattened(Map<ProductId, List<T>> byWine) {
        return byWine.entrySet().stream()
                .flatMap(wine -> wine.getValue().stream().map(it -> Map.entry(wine.getKey(), it)))
                .toList();
    }

    private static ProductId wineOf(ResultSet row) throws SQLException {
        return new ProductId(row.getObject("product_id", UUID.class));
    }

    List<ProductId> winesOf(SalesDay day) {
        return jdbc.sql(
                        "select distinct product_id from stock_report where kind = 'DIFFERENCES' and starts_with(reference, ?)")
                .param(day.prefix())
                .query(RecordMapper.column(ProductId.class))
                .list();
    }

    private Map<ProductId, List<SalesDay.Total>> totals(Set<ProductId> wines, SalesDay day) {
        return byWine(
                jdbc.sql(
                                """
                                select product_id, regexp_replace(reference, '#[0-9]+$', '') as reference,
                                       sum(quantity)::integer as quantity, max(at) as at, count(*)::integer as revisions
                                from stock_report
                                where product_id = any(:wines::uuid[]) and kind = 'DIFFERENCES' and starts_with(reference, :day)
                                group by 1, 2
                                """)
                        .param("wines", texts(wines, ProductId::value))
                        .param("day", day.prefix()),
                SalesDay.Total.class);
    }

    /// Returns the sum of each wine's reports whose references are this name, followed by nothing
    /// but a time and a revision.
    List<FileTotal> totalsNamed(String name) {
        return jdbc.sql(
                        """
                        select product_id, sum(quantity) as quantity, max(at) as at
                        from stock_report
                        where kind = 'DIFFERENCES' and starts_with(reference, :name)
                          and substr(reference, length(:name) + 1) ~ '^( [0-9]{4}-[^ #]+)?(#[0-9]+)?$'
                        group by 1
                        having sum(quantity) <> 0
                        """)
                .param("name", name)
                .query(RecordMapper.of(FileTotal.class))
                .list();
    }

    /// @param at the time of the latest units
    record FileTotal(ProductId productId, long quantity, Instant at) {}

    /// Returns the time of the latest count of each wine that has one.
    Map<ProductId, Instant> countedAt(Set<ProductId> wines) {
        Map<ProductId, Instant> times = new HashMap<>();
        jdbc.sql(
                        "select product_id, at from stock_report where product_id = any(:wines::uuid[]) and kind = 'COUNT'")
                .param("wines", texts(wines, ProductId::value))
                .query(row -> {
                    times.put(wineOf(row), row.getTimestamp("at").toInstant());
                });
        return times;
    }

    /// A count replaces the wine's earlier one.
    void add(UpdateKind kind, Map<ProductId, List<StockReport>> byWine) {
        var reports = flattened(byWine);
        jdbc.sql(
                        """
                        insert into stock_report (product_id, kind, reference, receipt_key, quantity, at)
                        select wine, :kind, reference, receipt_key, quantity, at
                        from unnest(:wines::uuid[], :references::text[], :keys::text[], :quantities::integer[], :times::timestamptz[])
                             as added (wine, reference, receipt_key, quantity, at)
                        on conflict (product_id) where kind = 'COUNT'
                        do update set reference = excluded.reference, quantity = excluded.quantity, at = excluded.at
                        """)
                .param("kind", kind.stored())
                .param("wines", texts(reports, Map.Entry::getKey))
                .param("references", texts(reports, it -> it.getValue().reference()))
                .param("keys", texts(reports, it -> it.getValue().receiptKey()))
                .param("quantities", ints(reports, it -> it.getValue().quantity()))
                .param("times", texts(reports, it -> it.getValue().at()))
                .update();
    }

    /// Returns the units that were booked as found after this time, and are not undone. A count, or
    /// a correction by staff, confirms the earlier ones. The sums run backwards, so that the
    /// undoing of units that were found before this time does not hide later ones.
    int foundSince(ProductId wine, Instant time) {
        return jdbc.sql(
                        """
                        select greatest(max(since), 0)
                        from (select sum(quantity) over (order by at desc) as since
                              from stock_movement
                              where product_id = :wine and kind = 'CORRECTED' and starts_with(reference, :found)
                                and at > greatest(
                                    :time,
                                    (select at from stock_report where product_id = :wine and kind = 'COUNT'),
                                    (select max(at) from stock_movement
                                     where product_id = :wine and kind = 'CORRECTED' and reference !~ '/'))) as sums
                        """)
                .param("wine", wine.value())
                .param("found", StockMovement.FOUND)
                .param("time", utc(time))
                .query(Integer.class)
                .single();
    }

    /// Returns the units that the POS sold after this time, whenever it reported them.
    int soldSince(ProductId wine, Instant time) {
        return jdbc.sql(
                        """
                        select coalesce(-sum(quantity), 0)
                        from stock_report
                        where product_id = :wine and quantity < 0 and at > :time
                        """)
                .param("wine", wine.value())
                .param("time", utc(time))
                .query(Integer.class)
                .single();
    }

    /// Returns by how much the stock has to change to agree with a count. The shop should now have
    /// the counted units, plus those that have come in since, less those that have left. A payment
    /// or a cancellation moves no bottle, so it plays no part.
    ///
    /// This is one statement because shipments and pick-ups are stored without the stock's lock.
    ///
    /// @param departures the orders and sales that have moved no units since the count. They
    ///   replace what is stored about them, which may be missing or have arrived after the count
    int changeFor(ProductId wine, StockReport count, List<Departure> departures) {
        return jdbc.sql(
                        """
                        with departure as (
                            select * from unnest(:ids::uuid[], :units::integer[], :handedOver::boolean[])
                                          as departed (id, units, handed_over)),
                             -- The units that each of these orders has taken from on_hand, and those that are gone.
                             departed_order as (
                            select case state when 'COMMITTED' then quantity - restocked else written_off end as bought,
                                   d.units as gone, h.updated_at,
                                   case when d.handed_over or h.sent then 0
                                        else greatest(0, d.units - written_off) end as to_write_off
                            from departure d
                            join stock_hold h on h.order_id = d.id and h.product_id = :wine
                            where state in ('COMMITTED', 'RETURNED')),
                             -- The reference of a return or a write-off begins with the id of its order or sale.
                             later_movement as (
                            select kind, quantity, reference, at
                            from stock_movement
                            where product_id = :wine and kind in ('RECEIVED', 'CORRECTED', 'RETURNED') and at > :at
                              and left(reference, 36) <> all(:ids::text[]))
                        select greatest(0, :counted + reported.units + entered.units + came_back.units
                                           - paid.handed_over - paid.written_off)
                               - (s.on_hand + paid.in_shop + departed.in_shop - sales.to_write_off
                                  -- Writing off what is missing moves no bottle.
                                  - greatest(0, s.missing - departed.to_write_off))
                        from stock s,
                             (select coalesce(sum(bought - gone), 0) as in_shop,
                                     coalesce(sum(to_write_off), 0) as to_write_off
                              from departed_order) departed,
                             (select coalesce(sum(d.units - written_off - written_off_elsewhere), 0) as to_write_off
                              from departure d
                              join stock_allotment on sale_id = d.id and state = 'OPEN') sales,
                             -- Differences count by their own time, whenever they were recorded.
                             (select coalesce(sum(quantity), 0) as units
                              from stock_report
                              where product_id = :wine and kind = 'DIFFERENCES' and at > :at) reported,
                             (select coalesce(sum(quantity), 0) as units
                              from later_movement
                              where (kind = 'RECEIVED' or kind = 'CORRECTED' and reference !~ '^(count|till|found)/')
                                -- The write-off of a paid order ends a shortage in the same transaction.
                                and not (reference ~ '^shortage/' and at in (select updated_at from departed_order))) entered,
                             (select coalesce(sum(m.quantity), 0) as units
                              from later_movement m
                              join stock_hold h on h.product_id = :wine
                               and h.order_id = substring(m.reference from '^[0-9a-f]{8}(?:-[0-9a-f]{4}){4}[0-9a-f]{8}')::uuid
                              where m.kind = 'RETURNED' and h.state in ('COMMITTED', 'RETURNED')
                                and h.sent and (h.sent_at > :at) is not true) came_back,
                             (select coalesce(sum(kept) filter (where not sent), 0) as in_shop,
                                     coalesce(sum(kept) filter (where sent), 0) as handed_over,
                                     coalesce(sum(written_off) filter (where updated_at > :at), 0) as written_off
                              from stock_hold,
                                   lateral (select case state when 'COMMITTED'
                                                       then quantity - restocked - written_off end as kept) remaining
                              where product_id = :wine and state in ('COMMITTED', 'RETURNED')
                                and (not sent or sent and sent_at > :at) and order_id <> all(:ids::uuid[])) paid
                        where s.product_id = :wine
                        """)
                .param("wine", wine.value())
                .param("counted", count.quantity())
                .param("at", utc(count.at()))
                .param("ids", texts(departures, Departure::id))
                .param("units", ints(departures, Departure::units))
                .param("handedOver", booleans(departures, Departure::handedOver))
                .query(Integer.class)
                .single();
    }
}
