package com.winemall.order.backoffice.audit;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.ComputedInvariant;
import com.winemall.audit.Violation;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.delivery.VatArea;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Finds paid orders without VAT whose destination is inside the shop's VAT area (ADR 104). Staff
/// can rebook them until they are shipped. Later, only the accountant can, from the VAT report.
@Component
class ExportAudit implements ComputedInvariant {

    private final JdbcClient jdbc;
    private final CurrentSettings settings;

    ExportAudit(JdbcClient jdbc, CurrentSettings settings) {
        this.jdbc = jdbc;
        this.settings = settings;
    }

    @Override
    public Check check(@Nullable Set<UUID> ids) {
        var area = VatArea.of(settings.get().region().country());
        var exports =
                jdbc.sql(
                                """
                                select id, fulfilment -> 'address' ->> 'country' as country,
                                       coalesce(fulfilment -> 'address' ->> 'postalCode', '') as postal_code
                                from customer_order
                                where is_export and status = 'PREPARING'
                                  and fulfilment -> 'address' ->> 'country' is not null
                                  and (:all or id = any(:ids::uuid[]))
                                """)
                        .param("all", ids == null)
                        .param(
                                "ids",
                                texts(Objects.requireNonNullElse(ids, Set.<UUID>of()), it -> it))
                        .query(RecordMapper.of(Export.class))
                        .list();
        return Check.of(
                AuditRule.EXPORT_LEAVES_VAT_AREA,
                exports.stream()
                        .filter(it -> area.contains(it.country(), it.postalCode()))
                        .map(it ->
                                new Violation(
                                        it.id(), it.id() + " is an export to " + it.country()))
                        .toList());
    }

    record Export(UUID id, String country, String postalCode) {}
}
