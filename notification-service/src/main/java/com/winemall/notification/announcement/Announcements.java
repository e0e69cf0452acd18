package com.winemall.notification.announcement;

import static com.winemall.starter.jdbc.Rows.instantOrNull;
import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlTable.column;

import com.winemall.notification.announcement.Announcement.Progress;
import com.winemall.notification.announcement.Announcement.Status;
import com.winemall.notification.announcement.Announcement.StopReason;
import com.winemall.notification.content.NoticeMail;
import com.winemall.notification.mail.MailQueries.Delivery;
import com.winemall.starter.jdbc.SqlTable;
import com.winemall.starter.web.Paging;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The table `announcement`.
@Repository
class Announcements {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final SqlTable<Announcement> TABLE =
            new SqlTable<>(
                    "announcement",
                    "id",
                    List.of(
                            column("id", "uuid", Announcement::id),
                            column("draft", "json", it -> json(it.draft())),
                            column("status", "text", Announcement::status),
                            column("send_at", "timestamptz", Announcement::sendAt),
                            column("stop_reason", "text", Announcement::stopReason),
                            column("due_at", "timestamptz", Announcement::dueAt),
                            column("content", "json", it -> json(it.progress().content())),
                            column("written_until", "uuid", it -> it.progress().writtenUntil()),
                            column("all_written", "boolean", it -> it.progress().allWritten()),
                            column(
                                    "recipients",
                                    "integer",
                                    it -> it.progress().delivery().recipients()),
                            column("sent", "integer", it -> it.progress().delivery().sent()),
                            column("waiting", "integer", it -> it.progress().delivery().waiting()),
                            column("changed_by", "text", Announcement::changedBy)));

    private static final String SELECT = "select " + TABLE.names() + " from announcement ";

    private final JdbcClient jdbc;

    Announcements(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Inserts an announcement, or updates one that is locked.
    Announcement store(Announcement announcement) {
        TABLE.store(jdbc, List.of(announcement));
        return announcement;
    }

    Optional<Announcement> find(AnnouncementId id) {
        return jdbc.sql(SELECT + "where id = :id")
                .param("id", id.value())
                .query(Announcements::read)
                .optional();
    }

    Optional<Announcement> lock(AnnouncementId id) {
        return jdbc.sql(SELECT + "where id = :id for update")
                .param("id", id.value())
                .query(Announcements::read)
                .optional();
    }

    void delete(AnnouncementId id) {
        jdbc.sql("delete from announcement where id = :id").param("id", id.value()).update();
    }

    /// Returns announcements whose next step is due, and makes them due again at `until`.
    List<AnnouncementId> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        with due as materialized (
                            select id from announcement
                            where due_at <= :now
                            order by due_at
                            limit :max
                            for update skip locked)
                        update announcement a set due_at = :until
                        from due
                        where a.id = due.id
                        returning a.id
                        """)
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query((row, _) -> id(row))
                .list();
    }

    /// Returns the scheduled announcements that begin by this time, the earliest first.
    List<Announcement> scheduledBy(Instant time) {
        return jdbc.sql(SELECT + "where status = 'SCHEDULED' and send_at <= :time order by send_at")
                .param("time", utc(time))
                .query(Announcements::read)
                .list();
    }

    /// The newest first.
    List<Announcement> page(Paging paging) {
        return jdbc.sql(
                        SELECT
                                + """
                                where :after::uuid is null or id < :after::uuid
                                order by id desc
                                offset :offset limit :size
                                """)
                .param("after", paging.after())
                .param("offset", paging.offset())
                .param("size", paging.size())
                .query(Announcements::read)
                .list();
    }

    long count() {
        return jdbc.sql("select count(*) from announcement").query(Long.class).single();
    }

    private static @Nullable String json(@Nullable Object value) {
        return value == null ? null : JSON.writeValueAsString(value);
    }

    private static AnnouncementId id(ResultSet row) throws SQLException {
        return new AnnouncementId(row.getObject("id", UUID.class));
    }

    private static Announcement read(ResultSet row, int number) throws SQLException {
        var reason = row.getString("stop_reason");
        var content = row.getString("content");
        return new Announcement(
                id(row),
                JSON.readValue(row.getString("draft"), Draft.class),
                Status.valueOf(row.getString("status")),
                instantOrNull(row, "send_at"),
                reason == null ? null : StopReason.valueOf(reason),
                instantOrNull(row, "due_at"),
                new Progress(
                        content == null
                                ? null
                                : JSON.readValue(content, NoticeMail.Announcement.class),
                        row.getObject("written_until", UUID.class),
                        row.getBoolean("all_written"),
                        new Delivery(
                                row.getInt("recipients"),
                                row.getInt("sent"),
                                row.getInt("waiting"))),
                row.getString("changed_by"));
    }
}
