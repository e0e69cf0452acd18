package com.winemall.coupon.redemption;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.CheckCoupon;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.DiscountCodeRepository;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.coupon.redemption.Redemption.DiscountCodeUse;
import com.winemall.coupon.redemption.Redemption.State;
import com.winemall.coupon.redemption.Redemption.State.Redeemed;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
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

    private static final RecordMapper<AssignedCoupon> COUPON =
            CouponTerms.mapperOf(AssignedCoupon.class).rename("owner", "customer_id");

    private static final RecordMapper<Row> ROW =
            RecordMapper.of(Row.class)
                    .flatten(Redeemed.class, DiscountCodeUse.class)
                    .rename("since", "redeemed_at")
                    .rename("codeId", "discount_code_id")
                    .rename("customer", "redeemed_by");

    private static final SqlTable<Row> TABLE = SqlTable.of("redemption", "order_id", ROW);

    private static final String FIND =
            """
            select %2$s
            from unnest((select :orders::uuid[])) as lookup (id)
            cross join lateral (%1$s where order_id = lookup.id offset 0) found
            union all
            select %2$s
            from unnest((select :codes::text[])) as lookup (code)
            cross join lateral (%1$s where coupon_code = lookup.code and state = 'REDEEMED' offset 0) found
            """
                    .formatted(TABLE.select(), TABLE.names());

    private static final String STORE =
            TABLE.insert()
                    + """
                     on conflict (order_id) do update
                    set state = excluded.state, updated_at = excluded.updated_at
                    where redemption.state = 'REDEEMED' and excluded.state = 'RETURNED'
                    """;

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

    private static Map<CustomerId, String> mailboxHashesOf(List<? extends CouponCommand> commands) {
        Map<CustomerId, String> hashes = new HashMap<>();
        for (var command : commands) {
            switch (command) {
                case CheckCoupon it when it.mailboxHash() != null ->
                        hashes.put(it.customerId(), it.mailboxHash());
                case RedeemCoupon it when it.mailboxHash() != null ->
                        hashes.put(it.customerId(), it.mailboxHash());
                case CheckCoupon _, RedeemCoupon _, ReturnCoupon _ -> {}
            }
        }
        return hashes;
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
                .param("codes", texts(new TreeSet<>(codes), NormalizedCode::value))
                .query(COUPON)
                .list();
    }

    List<Redemption> redemptionsOf(List<AssignedCoupon> coupons, Set<OrderId> orders) {
        return jdbc.sql(FIND)
                .param("orders", texts(orders, OrderId::value))
                .param("codes", texts(coupons, AssignedCoupon::code))
                .query((row, number) -> ROW.mapRow(row, number).toRedemption())
                .list();
    }

    /// The only change of an existing row is from redeemed to returned. Any other conflict means
    /// that another instance is handling the same order.
    ///
    /// @throws OptimisticLockingFailureException if another instance has handled one of the orders
    ///   in the meantime; a retry reads its result
    void store(Collection<Redemption> changed, Instant now) {
        // Returned coupons are written first, because another order of this batch may redeem the
        // same coupon.
        var rows =
                changed.stream()
                        .sorted(Comparator.comparing(row -> row.state() instanceof Redeemed))
                        .map(it -> Row.of(it, now))
                        .toList();
        if (rows.isEmpty()) {
            return;
        }
        int stored = jdbc.sql(STORE).params(TABLE.parameters(rows)).update();
        if (stored != rows.size()) {
            throw new OptimisticLockingFailureException(
                    (rows.size() - stored) + " orders were handled by another instance");
        }
    }

    private enum Kind {
        REDEEMED,
        RETURNED,
        REJECTED
    }

    /// Has the columns of all states.
    private record Row(
            OrderId orderId,
            @Nullable NormalizedCode couponCode,
            Kind state,
            @Nullable Redeemed redeemed,
            @Nullable PromoCodeProblem problem,
            Instant updatedAt) {

        static Row of(Redemption it, Instant now) {
            var kind =
                    switch (it.state()) {
                        case Redeemed _ -> Kind.REDEEMED;
                        case State.Returned _ -> Kind.RETURNED;
                        case State.Rejected _ -> Kind.REJECTED;
                    };
            var problem = it.state() instanceof State.Rejected rejected ? rejected.problem() : null;
            return new Row(it.orderId(), it.code(), kind, it.redeemed(), problem, now);
        }

        Redemption toRedemption() {
            State stored =
                    switch (state) {
                        case REDEEMED -> Objects.requireNonNull(redeemed);
                        case RETURNED -> new State.Returned(redeemed);
                        case REJECTED -> new State.Rejected(Objects.requireNonNull(problem));
                    };
            return new Redemption(orderId, couponCode, stored);
        }
    }
}
