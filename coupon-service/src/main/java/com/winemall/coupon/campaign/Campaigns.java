package com.winemall.coupon.campaign;

import static com.winemall.starter.jdbc.Rows.instant;
import static com.winemall.starter.jdbc.Rows.instantOrNull;
import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.firstcome.Lotteries;
import com.winemall.firstcome.PoolTerms;
import com.winemall.firstcome.Pools;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Campaigns in PostgreSQL. The pool with the same id counts a campaign's coupons and has its
/// queue.
@Repository
public class Campaigns {

    private static final int COUPONS_EACH = 1;

    private static final int NO_WAITING_ROOM = 0;

    private final JdbcClient jdbc;
    private final Pools pools;
    private final Lotteries lotteries;
    private final Clock clock;

    Campaigns(JdbcClient jdbc, Pools pools, Lotteries lotteries, Clock clock) {
        this.lotteries = lotteries;
        this.jdbc = jdbc;
        this.pools = pools;
        this.clock = clock;
    }

    /// Call in a transaction.
    ///
    /// @return the campaign with its lottery
    Campaign add(Campaign campaign) {
        jdbc.sql(
                        """
                        insert into campaign (id, name, discount_type, discount_value, discount_max,
                                              minimum_subtotal, valid_from, valid_until, created_at,
                                              issued)
                        values (:id, :name, :discountType, :discountValue, :discountMax,
                                :minimumSubtotal, :validFrom, :validUntil, :createdAt, :issued)
                        """)
                .param("id", campaign.id().value())
                .param("name", campaign.name())
                .param("discountType", campaign.discount().type().name())
                .param("discountValue", campaign.discount().value())
                .param("discountMax", campaign.discount().max())
                .param("minimumSubtotal", campaign.minimumSubtotal())
                .param("validFrom", utc(campaign.validFrom()))
                .param("validUntil", utc(campaign.validUntil()))
                .param("createdAt", utc(campaign.createdAt()))
                .param("issued", campaign.quantity())
                .update();
        var lottery = lotteries.create(campaign.id().value());
        pools.open(
                new PoolTerms(
                        campaign.id().value(),
                        campaign.quantity(),
                        COUPONS_EACH,
                        true,
                        NO_WAITING_ROOM,
                        Objects.requireNonNullElse(campaign.validFrom(), Instant.EPOCH),
                        campaign.validUntil()));
        return campaign.withLotteryHash(lottery.hash());
    }

    /// Adds coupons. The queue is served first, in order. Call in a transaction.
    ///
    /// @return false if the campaign does not exist, is over, or would have too many
    boolean issue(CampaignId id, int quantity) {
        int issued =
                jdbc.sql(
                                """
                                update campaign
                                set issued = issued + :quantity
                                where id = :id
                                  and issued <= :max - :quantity
                                  and valid_until > :now
                                  and closed_at is null
                                """)
                        .param("id", id.value())
                        .param("quantity", quantity)
                        .param("max", Campaign.TOTAL_MAX)
                        .param("now", utc(clock.instant()))
                        .update();
        if (issued == 1) {
            pools.grow(id.value(), quantity);
        }
        return issued == 1;
    }

    /// Ends the campaign for good. A repetition keeps the first reason, and may revoke the coupons
    /// later.
    @Transactional
    public void close(CampaignId id, CustomerId by, String reason, boolean revoke) {
        // A campaign that has not begun has given out no coupons, and must end after its beginning.
        int closed =
                jdbc.sql(
                                """
                                update campaign
                                set closed_at = coalesce(closed_at, :now),
                                    closed_by = coalesce(closed_by, :by),
                                    closed_reason = coalesce(closed_reason, :reason),
                                    revoked_at = case when :revoke
                                        then coalesce(revoked_at, :now)
                                        else revoked_at end,
                                    valid_until = case when :revoke
                                        then greatest(least(valid_until, :now),
                                                      valid_from + interval '1 microsecond')
                                        else valid_until end
                                where id = :id
                                """)
                        .param("id", id.value())
                        .param("by", by.value())
                        .param("reason", reason)
                        .param("revoke", revoke)
                        .param("now", utc(clock.instant()))
                        .update();
        if (closed == 1) {
            pools.close(id.value());
        }
    }

    public boolean exists(CampaignId id) {
        return jdbc.sql("select exists (select 1 from campaign where id = :id)")
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    public Optional<Campaign> find(CampaignId id) {
        return read(List.of(id.value())).stream().findAny();
    }

    /// Newest first.
    PageOf<Campaign> page(Paging paging) {
        var ids =
                jdbc.sql(
                                """
                                select id
                                from campaign
                                order by created_at desc, id desc
                                limit :size offset :offset
                                """)
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query((row, _) -> row.getObject("id", UUID.class))
                        .list();
        long total = jdbc.sql("select count(*) from campaign").query(Long.class).single();
        return PageOf.of(read(ids), paging, total);
    }

    private List<Campaign> read(List<UUID> ids) {
        var counts = pools.findAll(ids);
        return jdbc.sql(
                        """
                        select id, name, discount_type, discount_value, discount_max,
                               minimum_subtotal, valid_from, valid_until, created_at, closed_at,
                               issued
                        from campaign
                        where id = any(:ids::uuid[])
                        order by created_at desc, id desc
                        """)
                .param("ids", texts(ids, id -> id))
                .query((row, _) -> {
                    var id = row.getObject("id", UUID.class);
                    var terms = CouponTerms.read(row);
                    var pool = Objects.requireNonNull(counts.get(id));
                    return new Campaign(
                            new CampaignId(id),
                            row.getString("name"),
                            terms.discount(),
                            terms.minimumSubtotal(),
                            row.getInt("issued"),
                            Math.max(0, pool.free() - pool.waiting()),
                            pool.waiting(),
                            terms.validity().from(),
                            terms.validity().until(),
                            instant(row, "created_at"),
                            instantOrNull(row, "closed_at"),
                            lotteries.hashOf(id));
                })
                .list();
    }
}
