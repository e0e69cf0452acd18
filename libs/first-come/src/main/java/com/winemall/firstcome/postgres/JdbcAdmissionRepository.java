package com.winemall.firstcome.postgres;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.ItemKey;
import com.winemall.firstcome.rows.AdmissionRow;
import com.winemall.firstcome.rows.AdmissionState;
import com.winemall.firstcome.rows.PoolSequences;
import com.winemall.firstcome.rows.UnsyncedEnd;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `admission`.
public class JdbcAdmissionRepository {

    private static final String COLUMNS =
            """
            select pool_id, ticket, person, reference, request, quantity, state, number, arrived_at,
                   admitted_at, code, up_to, released_units, item
            from admission
            """;

    /// The units of an unsynced row that are released in PostgreSQL and not yet in Redis.
    private static final String UNSYNCED_UNITS =
            "case when state in ('RELEASED', 'REJECTED') then quantity else released_units end - synced_released_units";

    private static final RecordMapper<Admission> ADMISSION = RecordMapper.of(Admission.class);
    private static final RecordMapper<AdmissionRow> ROW =
            RecordMapper.of(AdmissionRow.class).flatten(Admission.class);
    private static final RecordMapper<UnsyncedEnd> END =
            RecordMapper.of(UnsyncedEnd.class).rename("epoch", "unsynced_epoch");

    private final JdbcClient jdbc;

    JdbcAdmissionRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the rows with the tickets of these admissions, and all waiting or admitted rows of
    /// the same people. These are two joins, because for one join with `or` PostgreSQL compares
    /// each admission with all rows of its pool.
    public List<AdmissionRow> related(Collection<Admission> admissions) {
        return jdbc.sql(
                        """
                        %1$s
                        join unnest(:pools::uuid[], :tickets) as asked (pool_id, ticket)
                            using (pool_id, ticket)
                        union
                        %1$s
                        join unnest(:pools::uuid[], :people::uuid[]) as asked (pool_id, person)
                            using (pool_id, person)
                        where state in ('WAITLISTED', 'ADMITTED')
                        """
                                .formatted(COLUMNS))
                .param("pools", texts(admissions, Admission::poolId))
                .param("tickets", longs(admissions, Admission::ticket))
                .param("people", texts(admissions, Admission::person))
                .query(ROW)
                .list();
    }

    public void save(Collection<AdmissionRow> rows, Instant now) {
        jdbc.sql(
                        """
                        insert into admission (pool_id, ticket, person, reference, request, quantity,
                            state, number, from_waitlist, arrived_at, admitted_at, ended_at, code,
                            unsynced_epoch, up_to, item)
                        select pool_id, ticket, person, reference, request, quantity, state,
                            number, from_waitlist, arrived_at, admitted_at,
                            case when state in ('LEFT', 'REJECTED') then :now::timestamptz end,
                            code,
                            case when state = 'REJECTED'
                                then (select epoch from pool where pool.pool_id = written.pool_id)
                            end,
                            up_to, item
                        from unnest(:pools::uuid[], :tickets, :people::uuid[], :references::uuid[],
                            :requests, :quantities, :states, :numbers::bigint[], :fromWaitlist,
                            :arrived::timestamptz[], :admitted::timestamptz[], :codes, :upTo, :items)
                            as written (pool_id, ticket, person, reference, request, quantity,
                                state, number, from_waitlist, arrived_at, admitted_at, code, up_to, item)
                        on conflict (pool_id, ticket) do update
                        set state = excluded.state, number = excluded.number,
                            from_waitlist = excluded.from_waitlist, admitted_at = excluded.admitted_at,
                            ended_at = excluded.ended_at, code = excluded.code,
                            unsynced_epoch = excluded.unsynced_epoch, quantity = excluded.quantity
                        """)
                .param("now", now.toString())
                .param("pools", texts(rows, row -> row.admission().poolId()))
                .param("tickets", longs(rows, row -> row.admission().ticket()))
                .param("people", texts(rows, row -> row.admission().person()))
                .param("references", texts(rows, row -> row.admission().reference()))
                .param("requests", texts(rows, row -> row.admission().request()))
                .param("quantities", ints(rows, row -> row.admission().quantity()))
                .param("states", texts(rows, AdmissionRow::state))
                .param("numbers", texts(rows, row -> row.admission().number()))
                .param("fromWaitlist", booleans(rows, row -> row.admission().fromWaitlist()))
                .param("arrived", texts(rows, row -> row.admission().arrivedAt()))
                .param("admitted", texts(rows, row -> row.admission().admittedAt()))
                .param("codes", texts(rows, AdmissionRow::code))
                .param("items", ints(rows, row -> row.admission().item()))
                .param("upTo", ints(rows, row -> row.admission().upTo()))
                .update();
    }

    /// Ends the admissions that are in one of the states `from`. Only the first line of each gets
    /// the code, so that its end is counted once.
    public List<UnsyncedEnd> end(
            Collection<UUID> references,
            List<AdmissionState> from,
            AdmissionState to,
            String code,
            Instant now) {
        return jdbc.sql(
                        """
                        update admission
                        set state = :to, ended_at = :now::timestamptz,
                            code = case when exists (select from admission line
                                                     where line.reference = admission.reference
                                                       and line.item < admission.item)
                                        then '' else :code end,
                            unsynced_epoch = pool.epoch
                        from pool
                        where reference = any(:references::uuid[]) and admission.state = any(:from)
                          and pool.pool_id = admission.pool_id
                        returning admission.pool_id, ticket, person, admission.quantity, admission.state, code,
                            unsynced_epoch, released_units, item
                        """)
                .param("references", texts(references, reference -> reference))
                .param("from", texts(from, state -> state))
                .param("to", to.name())
                .param("code", code)
                .param("now", now.toString())
                .query(END)
                .list();
    }

    /// Lowers the units that held or sold admissions keep. A code that Redis has counted is
    /// removed, so that a rebuild does not count it again.
    ///
    /// @return the released units, by item
    public Map<ItemKey, Long> reduce(Map<UUID, Map<UUID, Integer>> remaining) {
        record Line(UUID reference, UUID itemId, int units) {}
        List<Line> lines = new ArrayList<>();
        remaining.forEach((reference, items) ->
                items.forEach((itemId, units) -> lines.add(new Line(reference, itemId, units))));
        Map<ItemKey, Long> units = new HashMap<>();
        jdbc.sql(
                        """
                        update admission
                        set released_units = was.quantity - kept, unsynced_epoch = pool.epoch,
                            code = case when was.unsynced_epoch is null then '' else was.code end
                        from unnest(:references::uuid[], :items::uuid[], :kept)
                            as reduced (reference, item_id, kept)
                        join pool_item using (item_id)
                        join admission as was using (reference, pool_id, item)
                        join pool using (pool_id)
                        where admission.reference = was.reference and admission.item = was.item
                          and was.state in ('ADMITTED', 'SOLD')
                          and was.quantity - was.released_units > kept
                        returning admission.pool_id, admission.item, admission.released_units - was.released_units as units
                        """)
                .param("references", texts(lines, Line::reference))
                .param("items", texts(lines, Line::itemId))
                .param("kept", ints(lines, Line::units))
                .query(row -> {
                    units.merge(
                            RecordMapper.read(row, ItemKey.class), row.getLong("units"), Long::sum);
                });
        return units;
    }

    /// Removes all people from the waitlists of the settled items.
    public List<Admission> endWaiting(UUID poolId, Instant now) {
        return jdbc.sql(
                        """
                        update admission
                        set state = 'LEFT', code = 'unserved', ended_at = :now::timestamptz
                        where pool_id = :id and state = 'WAITLISTED'
                          and item in (select item from pool_item where pool_id = :id and state = 'SETTLED')
                        returning pool_id, ticket, person, reference, request, quantity, state,
                            number, arrived_at, admitted_at, code, up_to, item
                        """)
                .param("id", poolId)
                .param("now", now.toString())
                .query(ADMISSION)
                .list();
    }

    /// Locks the pools of these admissions, in ID order like [JdbcPoolRepository#lock].
    ///
    /// @return whether any of the references is known
    public boolean lockPoolsOf(Collection<UUID> references) {
        return !jdbc.sql(
                        """
                        select pool_id from pool
                        where pool_id = any(array(select pool_id from admission
                                                  where reference = any(:references::uuid[])))
                        order by pool_id
                        for update
                        """)
                .param("references", texts(references, reference -> reference))
                .query(RecordMapper.column(UUID.class))
                .list()
                .isEmpty();
    }

    public List<Admission> ofReference(UUID reference) {
        return jdbc.sql(COLUMNS + "where reference = :reference order by item")
                .param("reference", reference)
                .query(ADMISSION)
                .list();
    }

    /// Returns the tickets of those admissions that were sold or released.
    public Set<Long> settledAmong(UUID poolId, List<Admission> candidates) {
        return jdbc.sql(
                        """
                        select ticket from admission
                        where pool_id = :id and ticket = any(:tickets) and state in ('SOLD', 'RELEASED')
                        """)
                .param("id", poolId)
                .param("tickets", longs(candidates, Admission::ticket))
                .query((row, _) -> row.getLong("ticket"))
                .set();
    }

    /// Returns the person's latest admission that is waiting, admitted or sold.
    ///
    /// @param item the item position; null for any
    public Optional<AdmissionRow> ofPerson(UUID poolId, UUID person, @Nullable Integer item) {
        return jdbc.sql(
                        COLUMNS
                                + """
                                where pool_id = :id and person = :person
                                  and item = coalesce(:item::integer, item)
                                  and state in ('WAITLISTED', 'ADMITTED', 'SOLD')
                                order by ticket desc limit 1
                                """)
                .param("id", poolId)
                .param("person", person)
                .param("item", item)
                .query(ROW)
                .optional();
    }

    /// Returns the admissions numbered above `after`, in order, including sold and released ones.
    /// It exceeds the limit to return all lines of the last number.
    public List<Admission> admitted(UUID poolId, long after, int limit) {
        return jdbc.sql(
                        COLUMNS
                                + """
                                where pool_id = :id and number > :after
                                order by number fetch first (:limit) rows with ties
                                """)
                .param("id", poolId)
                .param("after", after)
                .param("limit", limit)
                .query(ADMISSION)
                .list();
    }

    /// Returns the admissions that a rebuild restores in Redis, in the order of their tickets.
    public List<AdmissionRow> current(UUID poolId, long after, int limit) {
        return jdbc.sql(
                        COLUMNS
                                + """
                                where pool_id = :id and ticket > :after
                                  and state in ('WAITLISTED', 'ADMITTED', 'SOLD')
                                order by ticket limit :limit
                                """)
                .param("id", poolId)
                .param("after", after)
                .param("limit", limit)
                .query(ROW)
                .list();
    }

    public PoolSequences last(UUID poolId) {
        return jdbc.sql(
                        """
                        select coalesce(max(ticket), 0) as ticket, coalesce(max(number), 0) as number
                        from admission where pool_id = :id
                        """)
                .param("id", poolId)
                .query(RecordMapper.of(PoolSequences.class))
                .single();
    }

    /// Returns when the last person with a ticket arrived. All lotteries until then are closed.
    public Instant lastArrival(UUID poolId) {
        return jdbc.sql(
                        "select coalesce(max(arrived_at), 'epoch') as at from admission where pool_id = :id")
                .param("id", poolId)
                .query((row, _) -> instant(row, "at"))
                .single();
    }

    /// Returns what [#last] would be if no ticket and no number were left out.
    public PoolSequences counts(UUID poolId) {
        return jdbc.sql(
                        "select count(*) as ticket, count(distinct number) as number from admission where pool_id = :id")
                .param("id", poolId)
                .query(RecordMapper.of(PoolSequences.class))
                .single();
    }

    public List<UnsyncedEnd> unsynced(UUID poolId, int limit) {
        return jdbc.sql(
                        """
                        select pool_id, item, ticket, person, quantity, state, code, unsynced_epoch, released_units
                        from admission where pool_id = :id and unsynced_epoch is not null
                        order by ended_at, ticket limit :limit
                        """)
                .param("id", poolId)
                .param("limit", limit)
                .query(END)
                .list();
    }

    public List<UUID> poolsWithUnsynced() {
        return jdbc.sql("select distinct pool_id from admission where unsynced_epoch is not null")
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    /// Records that Redis has applied these ends. An admission that has changed again meanwhile
    /// stays unsynced.
    public void synced(List<UnsyncedEnd> ends) {
        jdbc.sql(
                        """
                        update admission
                        set synced_released_units = greatest(synced_released_units, synced.released_units),
                            unsynced_epoch = case when admission.state <> synced.state
                                                  or admission.released_units <> synced.released_units
                                                then unsynced_epoch end
                        from unnest(:pools::uuid[], :tickets, :states, :releasedUnits)
                            as synced (pool_id, ticket, state, released_units)
                        where admission.pool_id = synced.pool_id and admission.ticket = synced.ticket
                        """)
                .param("pools", texts(ends, UnsyncedEnd::poolId))
                .param("tickets", longs(ends, UnsyncedEnd::ticket))
                .param("states", texts(ends, UnsyncedEnd::state))
                .param("releasedUnits", ints(ends, UnsyncedEnd::releasedUnits))
                .update();
    }

    public void allSynced(UUID poolId) {
        jdbc.sql(
                        "update admission set unsynced_epoch = null, synced_released_units = released_units where pool_id = :id and unsynced_epoch is not null")
                .param("id", poolId)
                .update();
    }

    /// Returns the pool's units that are sold and have not been released since. The condition on
    /// `number` lets the index skip the waitlist.
    public long soldUnits(UUID poolId) {
        return jdbc.sql(
                        """
                        select coalesce(sum(quantity - released_units), 0) from admission
                        where pool_id = :id and number is not null and state = 'SOLD'
                        """)
                .param("id", poolId)
                .query(Long.class)
                .single();
    }

    /// Reads all admissions of these pools. Items without admissions are missing in the result.
    public Map<ItemKey, Sums> sums(Collection<UUID> poolIds) {
        Map<ItemKey, Sums> sums = new HashMap<>();
        jdbc.sql(
                        """
                        select pool_id, item,
                               coalesce(sum(quantity - released_units) filter (where state = 'ADMITTED'), 0) as held,
                               coalesce(sum(quantity - released_units) filter (where state = 'SOLD'), 0) as sold,
                               count(*) filter (where state = 'WAITLISTED') as waiting,
                               coalesce(sum(%s) filter (where unsynced_epoch is not null), 0) as unsynced
                        from admission where pool_id = any(:ids::uuid[])
                        group by pool_id, item
                        """
                                .formatted(UNSYNCED_UNITS))
                .param("ids", texts(poolIds, id -> id))
                .query(row -> {
                    sums.put(
                            RecordMapper.read(row, ItemKey.class),
                            RecordMapper.read(row, Sums.class));
                });
        return sums;
    }

    /// Released units that Redis still counts as held or sold.
    public long unsyncedUnits(UUID poolId, int item) {
        return jdbc.sql(
                        """
                        select coalesce(sum(%s), 0) from admission
                        where pool_id = :id and item = :item and unsynced_epoch is not null
                        """
                                .formatted(UNSYNCED_UNITS))
                .param("id", poolId)
                .param("item", item)
                .query(Long.class)
                .single();
    }

    /// @param unsynced the released units that Redis still counts as held or sold
    public record Sums(long held, long sold, long waiting, long unsynced) {

        public static final Sums NONE = new Sums(0, 0, 0, 0);
    }
}
