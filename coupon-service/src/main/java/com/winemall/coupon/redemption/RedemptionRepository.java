package com.winemall.coupon.redemption;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.PromoCodeProblem;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.CheckCoupon;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.DiscountCodeRepository;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.coupon.redemption.Redemption.DiscountCodeUse;
import com.winemall.coupon.redemption.Redemption.State;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Redemptions in PostgreSQL: three statements for a batch of any size, and a few more for each
/// discount code. The lateral joins force an index lookup for each key; for `= any(:keys)` the
/// planner scans the whole table while it is small. The subselects in `unnest` let PostgreSQL reuse
/// the generic plans (ADR 6).
@Repository
class RedemptionRepository {

    private final JdbcClient jdbc;
    private final DiscountCodeRepository discountCodes;

    RedemptionRepository(JdbcClient jdbc, DiscountCodeRepository discountCodes) {
        this.jdbc = jdbc;
        this.discountCodes = discountCodes;
    }

    /// Locks the coupons and discount codes, then reads the redemptions of the commands' orders and
    /// of all orders that use the coupons. That read sees what was committed while waiting for the
    /// locks.
    RedemptionBatch load(List<? extends CouponCommand> commands, Instant now) {
        var promoCodes = commands.stream().map(CouponCommand::promoCode).collect(toSet());
        var coupons =
                lockCoupons(
                        promoCodes.stream()
                                .flatMap(it -> NormalizedCode.of(it).stream())
                                .collect(toSet()));
        var assigned = coupons.stream().map(AssignedCoupon::code).collect(toSet());
        var discountCodeCandidates =
                promoCodes.stream()
                        .filter(it -> NormalizedCode.of(it).filter(assigned::contains).isEmpty())
                        .toList();
        var usages = discountCodes.lock(discountCodeCandidates, mailboxHashesOf(commands));
        var orders = commands.stream().map(CouponCommand::orderId).collect(toSet());
        return new RedemptionBatch(now, coupons, usages, redemptionsOf(coupons, orders));
    }

    private static Set<String> mailboxHashesOf(List<? extends CouponCommand> commands) {
        return commands.stream()
                .flatMap(command ->
                        switch (command) {
                            case CheckCoupon it -> Stream.ofNullable(it.mailboxHash());
                            case RedeemCoupon it -> Stream.ofNullable(it.mailboxHash());
                            case ReturnCoupon _ -> Stream.empty();
                        })
                .collect(toSet());
    }

    /// A revoked coupon is read as one that expired long ago, so that an instance whose clock is
    /// behind rejects it, too.
    private List<AssignedCoupon> lockCoupons(Set<NormalizedCode> codes) {
        return jdbc.sql(
                        """
                        select coupon.code, coupon.customer_id, campaign.discount_type,
                               campaign.discount_value, campaign.discount_max,
                               campaign.minimum_subtotal, campaign.valid_from,
                               case when campaign.revoked_at is null then campaign.valid_until
                                   else 'epoch' end as valid_until
                        from unnest((select :codes::text[])) as lookup (code)
                        cross join lateral (
                            select code, customer_id, campaign_id
                            from coupon
                            where coupon.code_hash = sha256(lookup.code::bytea)
                              and coupon.state = 'ASSIGNED'
                            for no key update) coupon
                        join campaign on campaign.id = coupon.campaign_id
                        """)
                .param("codes", texts(new TreeSet<>(codes), NormalizedCode::symbols))
                .query(RedemptionRepository::coupon)
                .list();
    }

    private List<Redemption> redemptionsOf(List<AssignedCoupon> coupons, Set<OrderId> orders) {
        return jdbc.sql(
                        """
                        select redemption.order_id, redemption.coupon_code, redemption.state,
                               redemption.discount, redemption.problem, redemption.redeemed_at,
                               redemption.discount_code_id, redemption.redeemed_by, redemption.mailbox_hash,
                               redemption.code_revision, redemption.minimum_subtotal, redemption.eligible_product_ids
                        from unnest((select :orders::uuid[])) as lookup (order_id)
                        cross join lateral (
                            select order_id, coupon_code, state, discount, problem, redeemed_at,
                                   discount_code_id, redeemed_by, mailbox_hash, code_revision,
                                   minimum_subtotal, eligible_product_ids
                            from redemption
                            where redemption.order_id = lookup.order_id
                            offset 0) redemption
                        union all
                        select redemption.order_id, redemption.coupon_code, redemption.state,
                               redemption.discount, redemption.problem, redemption.redeemed_at,
                               null, null, null, null, null, null
                        from unnest((select :codes::text[])) as lookup (code)
                        cross join lateral (
                            select order_id, coupon_code, state, discount, problem, redeemed_at
                            from redemption
                            where redemption.coupon_code = lookup.code
                              and redemption.state = 'REDEEMED'
                            offset 0) redemption
                        """)
                .param("orders", texts(orders, OrderId::value))
                .param("codes", texts(coupons, AssignedCoupon::code))
                .query(RedemptionRepository::redemption)
                .list();
    }

    /// The only change of an existing row is from redeemed to returned. Any other conflict means
    /// that another instance is handling the same order.
    ///
    /// @throws OptimisticLockingFailureException if another instance has handled one of the orders
    ///   in the meantime; a retry reads its result
    void store(RedemptionBatch batch, Instant now) {
        // Returned coupons are written first, because another order of this batch may redeem the
        // same coupon.
        var rows =
                batch.changed().stream()
                        .sorted(Comparator.comparing(row -> row.state() instanceof State.Redeemed))
                        .toList();
        if (rows.isEmpty()) {
            return;
        }
        int stored =
                jdbc.sql(
                                """
                                insert into redemption (order_id, coupon_code, state, discount,
                                                        problem, redeemed_at, discount_code_id,
                                                        redeemed_by, mailbox_hash, code_revision,
                                                        minimum_subtotal, eligible_product_ids, updated_at)
                                select order_id, coupon_code, state, discount, problem, redeemed_at,
                                       discount_code_id, redeemed_by, mailbox_hash, code_revision,
                                       minimum_subtotal, string_to_array(eligible_product_ids, ',')::uuid[], :now
                                from unnest(:orders::uuid[], :codes::text[], :states::text[],
                                            :discounts::bigint[], :problems::text[],
                                            :redeemedAts::timestamptz[], :discountCodes::uuid[],
                                            :customers::uuid[], :mailboxHashes::text[],
                                            :revisions::integer[], :minimums::bigint[], :eligibleProductIds::text[])
                                     as changed (order_id, coupon_code, state, discount, problem,
                                                 redeemed_at, discount_code_id, redeemed_by, mailbox_hash,
                                                 code_revision, minimum_subtotal, eligible_product_ids)
                                on conflict (order_id) do update
                                set state = excluded.state, updated_at = excluded.updated_at
                                where redemption.state = 'REDEEMED'
                                  and excluded.state = 'RETURNED'
                                """)
                        .param("now", utc(now))
                        .param("orders", texts(rows, Redemption::orderId))
                        .param("codes", texts(rows, Redemption::code))
                        .param("states", texts(rows, row -> nameOf(row.state())))
                        .param("discounts", redeemed(rows, State.Redeemed::discount))
                        .param("problems", texts(rows, RedemptionRepository::problemOf))
                        .param("redeemedAts", redeemed(rows, State.Redeemed::since))
                        .param("discountCodes", used(rows, DiscountCodeUse::codeId))
                        .param("customers", used(rows, DiscountCodeUse::customer))
                        .param("mailboxHashes", used(rows, DiscountCodeUse::mailboxHash))
                        .param("revisions", used(rows, DiscountCodeUse::codeRevision))
                        .param("minimums", used(rows, DiscountCodeUse::minimumSubtotal))
                        .param(
                                "eligibleProductIds",
                                used(rows, RedemptionRepository::joinedProductIds))
                        .update();
        if (stored != rows.size()) {
            throw new OptimisticLockingFailureException(
                    (rows.size() - stored) + " orders were handled by another instance");
        }
    }

    private static String nameOf(State state) {
        return switch (state) {
            case State.Redeemed _ -> "REDEEMED";
            case State.Returned _ -> "RETURNED";
            case State.Rejected _ -> "REJECTED";
        };
    }

    private static @Nullable PromoCodeProblem problemOf(Redemption redemption) {
        return redemption.state() instanceof State.Rejected(var problem) ? problem : null;
    }

    /// `unnest` would flatten an array of arrays, so each row's IDs are passed as one string.
    private static @Nullable String joinedProductIds(DiscountCodeUse use) {
        var ids = use.eligibleProductIds();
        return ids == null ? null : ids.stream().map(ProductId::toString).collect(joining(","));
    }

    private static @Nullable String[] redeemed(
            List<Redemption> rows, Function<State.Redeemed, @Nullable Object> column) {
        return texts(rows, row -> row.redeemed() == null ? null : column.apply(row.redeemed()));
    }

    private static @Nullable String[] used(
            List<Redemption> rows, Function<DiscountCodeUse, @Nullable Object> column) {
        return redeemed(rows, it -> it.use() == null ? null : column.apply(it.use()));
    }

    private static Redemption redemption(ResultSet row, int number) throws SQLException {
        var code = row.getString("coupon_code");
        return new Redemption(
                new OrderId(row.getObject("order_id", UUID.class)),
                code == null ? null : new NormalizedCode(code),
                state(row));
    }

    private static State state(ResultSet row) throws SQLException {
        var since = instantOrNull(row, "redeemed_at");
        var redeemed =
                since == null ? null : new State.Redeemed(row.getLong("discount"), since, use(row));
        return switch (row.getString("state")) {
            case "REDEEMED" -> Objects.requireNonNull(redeemed);
            case "RETURNED" -> new State.Returned(redeemed);
            case "REJECTED" ->
                    new State.Rejected(PromoCodeProblem.valueOf(row.getString("problem")));
            case String other ->
                    throw new IllegalStateException("unknown redemption state " + other);
        };
    }

    private static @Nullable DiscountCodeUse use(ResultSet row) throws SQLException {
        var codeId = row.getObject("discount_code_id", UUID.class);
        return codeId == null
                ? null
                : new DiscountCodeUse(
                        new CampaignId(codeId),
                        row.getInt("code_revision"),
                        new CustomerId(row.getObject("redeemed_by", UUID.class)),
                        row.getString("mailbox_hash"),
                        row.getLong("minimum_subtotal"),
                        eligibleProductIds(row));
    }

    private static @Nullable List<ProductId> eligibleProductIds(ResultSet row) throws SQLException {
        var ids = row.getArray("eligible_product_ids");
        return ids == null ? null : Stream.of((UUID[]) ids.getArray()).map(ProductId::new).toList();
    }

    private static AssignedCoupon coupon(ResultSet row, int number) throws SQLException {
        return new AssignedCoupon(
                new NormalizedCode(row.getString("code")),
                new CustomerId(row.getObject("customer_id", UUID.class)),
                CouponTerms.read(row));
    }
}
