package com.winemall.simulators.ses;

import static java.util.Locale.ROOT;

import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// The newest emails.
@Component
class EmailRepository {

    static final int EMAILS_MAX = 20_000;

    private final JdbcClient database;
    private final JsonMapper json;

    EmailRepository(JdbcClient database, JsonMapper json) {
        this.database = database;
        this.json = json;
    }

    /// The files come first, so that no email is listed without them.
    void add(ReceivedEmail email) {
        for (int i = 0; i < email.attachments().size(); i++) {
            database.sql("insert into attachment (email_id, position, content) values (?, ?, ?)")
                    .params(email.id().toString(), i, email.attachments().get(i).content())
                    .update();
        }
        var number =
                database.sql(
                                """
                                insert into email (id, recipients, subject, document)
                                values (?, ?, ?, ?)
                                on conflict do nothing
                                returning number
                                """)
                        .params(
                                email.id().toString(),
                                "," + email.to().toLowerCase(ROOT).replace(" ", "") + ",",
                                email.subject().toLowerCase(ROOT),
                                json.writeValueAsString(email))
                        .query(Long.class)
                        .optional();
        // Deleting takes as long as storing, so up to 99 more emails are kept.
        if (number.isPresent() && number.get() % 100 == 0) {
            deleteUpTo(number.get() - EMAILS_MAX);
        }
    }

    /// Numbers of emails, the newest first.
    ///
    /// @param to the address of a recipient, in any case; empty for all
    /// @param subject a part of the subject, in any case; empty for all
    List<Long> find(String to, String subject) {
        return database.sql(
                        """
                        select number from email
                        where instr(recipients, ?) > 0 and instr(subject, ?) > 0
                        order by number desc
                        """)
                .params(
                        to.isEmpty() ? "" : "," + to.toLowerCase(ROOT) + ",",
                        subject.toLowerCase(ROOT))
                .query((row, _) -> row.getLong(1))
                .list();
    }

    /// Empty if the email was deleted.
    Optional<ReceivedEmail> read(long number) {
        return database.sql("select document from email where number = ?")
                .param(number)
                .query((row, _) -> emailOf(row.getString(1)))
                .optional();
    }

    Optional<ReceivedEmail> read(String id) {
        return database.sql("select document from email where id = ?")
                .param(id)
                .query((row, _) -> emailOf(row.getString(1)))
                .optional();
    }

    /// @param position the zero-based attachment index
    Optional<byte[]> readAttachment(String id, int position) {
        return database.sql("select content from attachment where email_id = ? and position = ?")
                .params(id, position)
                .query((row, _) -> row.getBytes(1))
                .optional();
    }

    void clear() {
        deleteUpTo(Long.MAX_VALUE);
    }

    private void deleteUpTo(long number) {
        database.sql(
                        """
                        delete from attachment
                        where email_id in (select id from email where number <= ?)
                        """)
                .param(number)
                .update();
        database.sql("delete from email where number <= ?").param(number).update();
    }

    private ReceivedEmail emailOf(String document) {
        return json.readValue(document, ReceivedEmail.class);
    }
}
