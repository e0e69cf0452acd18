package com.winemall.product.prices;

import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads price changes and their lines for staff.
@Repository
class PriceChangeQueryRepository {

    private static final String CHANGES =
            """
            select c.id, c.rule, c.created_at, c.created_by, c.applied_at, c.applied_by,
                   c.undone_at, c.undone_by, lines.changed, lines.undone, lines.kept,
                   lines.total - lines.changed as skipped,
                   case when c.applied_at is null then 'PREVIEW'
                        when c.undone_at is null then 'APPLIED'
                        else 'UNDONE' end as status
            from price_change c
            cross join lateral (
                select count(*) as total,
                       count(*) filter (where outcome in ('PLANNED', 'APPLIED', 'UNDONE', 'KEPT')) as changed,
                       count(*) filter (where outcome = 'UNDONE') as undone,
                       count(*) filter (where outcome = 'KEPT') as kept
                from price_change_line
                where change_id = c.id) lines
            """;

    private final JdbcClient jdbc;

    PriceChangeQueryRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<PriceChange> find(UUID id) {
        return jdbc.sql(CHANGES + "where c.id = :id")
                .param("id", id)
                .query(RecordMapper.of(PriceChange.class))
                .optional();
    }

    PageOf<PriceChange> applied(Paging paging) {
        var page =
                jdbc.sql(
                                CHANGES
                                        + """
                                        where c.id in (select id from price_change where applied_at is not null
                                                       order by applied_at desc, id offset :offset limit :size)
                                        order by c.applied_at desc, c.id
                                        """)
                        .param("offset", paging.offset())
                        .param("size", paging.size())
                        .query(RecordMapper.of(PriceChange.class))
                        .list();
        return PageOf.of(
                page,
                paging,
                () ->
                        jdbc.sql("select count(applied_at) from price_change")
                                .query(Long.class)
                                .single());
    }

    /// Staff cannot read thousands of lines, so those that need review come first: the wines that
    /// did not follow the change, and then the largest changes in whole percent.
    PageOf<PriceChangeLine> lines(PriceChange change, Paging paging) {
        var page =
                jdbc.sql(
                                """
                                select l.product_id, l.title, l.old_price, l.new_price, l.outcome,
                                       p.price as current_price, p.status,
                                       exists (select from stock_earmark e where e.product_id = l.product_id and e.requested > 0)
                                           or exists (select from stock_allotment a
                                                      where a.product_id = l.product_id and a.state = 'OPEN') as in_sale
                                from price_change_line l
                                left join product p on p.id = l.product_id
                                where l.change_id = :id
                                order by array_position(array['KEPT', 'CHANGED_MEANWHILE', 'TOO_LOW', 'TOO_HIGH', 'UNCHANGED'],
                                                        l.outcome) nulls last,
                                         round(100.0 * abs(l.new_price - l.old_price) / l.old_price) desc,
                                         l.position
                                offset :offset limit :size
                                """)
                        .param("id", change.id())
                        .param("offset", paging.offset())
                        .param("size", paging.size())
                        .query(RecordMapper.of(PriceChangeLine.class))
                        .list();
        return PageOf.of(page, paging, change.changed() + change.skipped());
    }
}
