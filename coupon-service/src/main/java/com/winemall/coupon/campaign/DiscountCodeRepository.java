package com.winemall.coupon.campaign;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Discount codes in PostgreSQL. Uses are counted from `redemption`, so there is no counter that
/// could drift.
@Repository
public class DiscountCodeRepository {

    private static final String VIEW =
            """
            select id, code, minimum_subtotal, uses_max, uses_per_customer, valid_from,
                   valid_until, closed_at, wines, nullif(full_price_only, false) as full_price_only,
                   jsonb_build_object('type', discount_type, 'value', discount_value,
                                      'max', discount_max) as discount,
                   (select count(*)
                    from redemption
                    where discount_code_id = discount_code.id and state = 'REDEEMED') as uses
            from discount_code
            """;

    /// For each text, the open code, or else the one closed last. A closed code is read as expired
    /// long ago, so that an instance whose clock is behind rejects it too.
    private static final String CURRENT =
            """
            select id, code, discount_type, discount_value, discount_max, minimum_subtotal,
                   wines, full_price_only, uses_max, uses_per_customer, revision, valid_from,
                   case when closed_at is null then valid_until else 'epoch' end as valid_until
            from discount_code
            where id in (select distinct on (code) id
                         from discount_code
                         where code = any(:codes::text[])
                         order by code, closed_at desc nulls first)
            order by id
            """;

    private static final RecordMapper<DiscountCode> CODE =
            CouponTerms.mapperOf(DiscountCode.class).flatten(EligibleLines.class);

    private final JdbcClient jdbc;

    DiscountCodeRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// @return empty if an open code has the same text
    Optional<DiscountCodeView> add(CampaignId id, CreateDiscountCode code, Instant now) {
        var discount = code.discount().normalised();
        var eligible = code.eligibleLines();
        var wines = eligible.wines();
        jdbc.sql(
                        """
                        insert into discount_code (id, code, discount_type, discount_value,
                                                   discount_max, minimum_subtotal, uses_max,
                                                   uses_per_customer, valid_from, valid_until,
                                                   wines, full_price_only, created_at)
                        values (:id, :code, :type, :value, :max, :minimum, :usesMax,
                                :usesPerCustomer, :from, :until, :wines::jsonb, :fullPriceOnly, :now)
                        on conflict (code) where closed_at is null do nothing
                        """)
                .param("id", id.value())
                .param("code", code.code().toUpperCase(Locale.ROOT))
                .param("type", discount.type().name())
                .param("value", discount.value())
                .param("max", discount.max())
                .param("minimum", Objects.requireNonNullElse(code.minimumSubtotal(), 0L))
                .param("usesMax", code.usesMax())
                .param("usesPerCustomer", code.usesPerCustomer())
                .param("from", utc(code.validFrom()))
                .param("until", utc(code.validUntil()))
                .param(
                        "wines",
                        wines == null ? null : JsonMapper.shared().writeValueAsString(wines))
                .param("fullPriceOnly", eligible.fullPriceOnly())
                .param("now", utc(now))
                .update();
        return view(id);
    }

    /// Waits for the row lock of [#lock], so each redemption belongs to exactly one revision. A
    /// closed code is returned unchanged.
    ///
    /// @return empty if the code does not exist
    Optional<DiscountCodeView> updateLimits(CampaignId id, DiscountCodeLimits limits) {
        jdbc.sql(
                        """
                        update discount_code
                        set minimum_subtotal = :minimum, uses_max = :usesMax,
                            uses_per_customer = :usesPerCustomer, valid_from = :from,
                            valid_until = :until, revision = revision + 1
                        where id = :id and closed_at is null
                        """)
                .param("id", id.value())
                .param("minimum", Objects.requireNonNullElse(limits.minimumSubtotal(), 0L))
                .param("usesMax", limits.usesMax())
                .param("usesPerCustomer", limits.usesPerCustomer())
                .param("from", utc(limits.validFrom()))
                .param("until", utc(limits.validUntil()))
                .update();
        return view(id);
    }

    /// @return empty if the code does not exist
    Optional<DiscountCodeView> close(CampaignId id, Instant now) {
        jdbc.sql("update discount_code set closed_at = :now where id = :id and closed_at is null")
                .param("id", id.value())
                .param("now", utc(now))
                .update();
        return view(id);
    }

    private Optional<DiscountCodeView> view(CampaignId id) {
        return jdbc.sql(VIEW + "where id = :id")
                .param("id", id.value())
                .query(RecordMapper.of(DiscountCodeView.class))
                .optional();
    }

    /// Newest first.
    PageOf<DiscountCodeView> page(Paging paging) {
        var content =
                jdbc.sql(VIEW + "order by created_at desc, id desc limit :size offset :offset")
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(RecordMapper.of(DiscountCodeView.class))
                        .list();
        long total = jdbc.sql("select count(*) from discount_code").query(Long.class).single();
        return PageOf.of(content, paging, total);
    }

    Optional<DiscountCodeUsage> find(PromoCode promoCode, Map<CustomerId, String> mailboxHashes) {
        return read(CURRENT, List.of(promoCode), mailboxHashes).stream().findFirst();
    }

    /// Locks the codes until the transaction ends. Their uses are counted by later statements,
    /// which see what was committed while this one waited for its locks.
    public List<DiscountCodeUsage> lock(
            Collection<PromoCode> promoCodes, Map<CustomerId, String> mailboxHashes) {
        return read(CURRENT + "for no key update", promoCodes, mailboxHashes);
    }

    private List<DiscountCodeUsage> read(
            String sql, Collection<PromoCode> promoCodes, Map<CustomerId, String> mailboxHashes) {
        var codes =
                promoCodes.stream()
                        .flatMap(it -> DiscountCode.normalise(it).stream())
                        .distinct()
                        .toList();
        if (codes.isEmpty()) {
            return List.of();
        }
        var found = jdbc.sql(sql).param("codes", texts(codes, code -> code)).query(CODE).list();
        return found.stream()
                .map(code ->
                        new DiscountCodeUsage(
                                code,
                                code.usesMax() == null ? 0 : uses(code),
                                code.usesPerCustomer() == null
                                        ? Map.of()
                                        : usesBy(mailboxHashes, code)))
                .toList();
    }

    private int uses(DiscountCode code) {
        return jdbc.sql(
                        """
                        select count(*)
                        from redemption
                        where discount_code_id = :id and state = 'REDEEMED'
                        """)
                .param("id", code.id().value())
                .query(Integer.class)
                .single();
    }

    /// A use without a mailbox counts for the mailbox that its account has now.
    private Map<String, Integer> usesBy(Map<CustomerId, String> mailboxHashes, DiscountCode code) {
        return jdbc.sql(
                        """
                        select mailbox_hash, count(*) as uses
                        from (select mailbox_hash
                              from redemption
                              where discount_code_id = :id and state = 'REDEEMED'
                                and mailbox_hash = any(:mailboxHashes::text[])
                              union all
                              select account.mailbox_hash
                              from redemption
                              join unnest(:customers::uuid[], :mailboxHashes::text[])
                                  as account (id, mailbox_hash) on account.id = redeemed_by
                              where discount_code_id = :id and state = 'REDEEMED'
                                and redemption.mailbox_hash is null) as used
                        group by mailbox_hash
                        """)
                .param("id", code.id().value())
                .param("customers", texts(mailboxHashes.keySet(), CustomerId::value))
                .param("mailboxHashes", texts(mailboxHashes.values(), hash -> hash))
                .query(RecordMapper.toMap(String.class, Integer.class));
    }
}
