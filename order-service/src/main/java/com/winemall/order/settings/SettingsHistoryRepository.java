package com.winemall.order.settings;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The append-only history of changes to the settings, with editor, time, and old and new values.
@Repository
class SettingsHistoryRepository {

    private static final JsonMapper JSON = JsonMapper.shared();

    /// Leaves out the wording of terms and privacy policy, which is long and has a page of its own,
    /// and the lists that the shop keeps by itself.
    private static final String SELECT =
            """
            select version, section, changed_by, changed_by_name, changed_at as at,
                   jsonb_strip_nulls(value_before - 'text' - 'earlierVersions' - 'removedStores') as before,
                   jsonb_strip_nulls(value_after - 'text' - 'earlierVersions' - 'removedStores') as after
            from settings_change
            """;

    private final JdbcClient jdbc;

    SettingsHistoryRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Makes other changes wait until the transaction ends. Reads are not blocked.
    void lock() {
        jdbc.sql("lock table settings_change in exclusive mode").update();
    }

    void add(
            long version,
            SectionName section,
            @Nullable Object before,
            @Nullable Object after,
            Caller editor,
            Instant at) {
        jdbc.sql(
                        """
                        insert into settings_change
                            (version, section, value_before, value_after, changed_by, changed_by_name, changed_at)
                        values (:version, :section, :before::jsonb, :after::jsonb, :editor, :name, :at)
                        """)
                .param("version", version)
                .param("section", section.name())
                .param("before", before == null ? null : JSON.writeValueAsString(before))
                .param("after", JSON.writeValueAsString(after))
                .param("editor", editor.id().value())
                .param("name", editor.name())
                .param("at", utc(at))
                .update();
    }

    /// Returns the last change of each section that was ever saved.
    List<SettingsChange> lastChanges() {
        return jdbc.sql(
                        SELECT
                                + "where version in (select max(version) from settings_change group by section) order by version desc")
                .query(RecordMapper.of(SettingsChange.class))
                .list();
    }

    /// Returns whether the shop was open before one of the changes.
    boolean wasOpenBefore() {
        return jdbc.sql(
"""
select exists (select 1 from settings_change
               where section = 'OPENING' and value_before ->> 'open' = 'true')
""")
                .query(Boolean.class)
                .single();
    }

    PageOf<SettingsChange> newestFirst(Paging paging) {
        var changes =
                jdbc.sql(SELECT + "order by version desc limit :size offset :offset")
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(RecordMapper.of(SettingsChange.class))
                        .list();
        return PageOf.of(
                changes,
                paging,
                () -> jdbc.sql("select count(*) from settings_change").query(Long.class).single());
    }

    /// Returns the wording of a published version of the terms or the privacy policy.
    Optional<LocalizedText> text(SectionName section, String version) {
        return jdbc.sql(
                        """
                        select value_after -> 'text' from settings_change
                        where section = :section and value_after ->> 'version' = :version
                        """)
                .param("section", section.name())
                .param("version", version)
                .query((row, _) -> JSON.readValue(row.getString(1), LocalizedText.class))
                .optional();
    }

    /// An entry in the settings history.
    ///
    /// @param version the settings version after the change
    /// @param section the section that changed
    /// @param before the section's previous values; absent for the first version of a legal text
    /// @param after the section's new values
    /// @param changedBy the administrator's account ID
    /// @param changedByName the administrator's name at the time
    /// @param at when the change was saved
    record SettingsChange(
            long version,
            SectionName section,
            @Nullable Map<String, Object> before,
            Map<String, Object> after,
            CustomerId changedBy,
            String changedByName,
            Instant at) {}
}
