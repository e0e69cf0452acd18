package com.winemall.user.domain;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTable.column;

import com.winemall.starter.database.jdbc.QueryPlans;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Finds and stores the accounts of an import. Statements with arrays take a fraction of the time
/// that Hibernate needs for a parameter or an insert per row.
@Repository
public class ImportedUserRepository {

    /// The fields that an import can set. The others have their defaults.
    private static final SqlTable<User> TABLE =
            new SqlTable<>(
                    "user_account",
                    "id",
                    List.of(
                            column("id", "uuid", User::getId),
                            column("version", "bigint", User::version),
                            column("created_at", "timestamptz", User::createdAt),
                            column("imported_at", "timestamptz", User::importedAt),
                            column("unclaimed", "boolean", User::isUnclaimed),
                            column("email", "text", User::email),
                            column("email_confirmed", "boolean", User::emailConfirmed),
                            column("name", "text", User::name),
                            column("search_text", "text", User::searchText),
                            column("password_hash", "text", User::passwordHash),
                            column("locale", "text", it -> it.locale().code()),
                            column("locale_chosen", "boolean", User::isLocaleChosen),
                            column("grade", "text", it -> it.grade().name()),
                            column("role", "text", it -> it.role().name()),
                            column("group_ids", "uuid[]", ImportedUserRepository::groups),
                            column("note", "text", User::note),
                            column("imported_address", "jsonb", ImportedUserRepository::address),
                            column("unsubscribe_token", "text", User::unsubscribeToken),
                            column(
                                    "marketing_agreed",
                                    "boolean",
                                    ofChoice(MarketingChoice::agreed)),
                            column(
                                    "marketing_decided_at",
                                    "timestamptz",
                                    ofChoice(MarketingChoice::decidedAt)),
                            column("marketing_source", "text", ofChoice(it -> it.source().name())),
                            column(
                                    "consent_given_where",
                                    "text",
                                    stated(ConsentStatement::givenWhere)),
                            column(
                                    "consent_given_until",
                                    "date",
                                    stated(ConsentStatement::givenUntil)),
                            column("consent_stated_by", "text", stated(ConsentStatement::by)),
                            column(
                                    "consent_stated_at",
                                    "timestamptz",
                                    stated(ConsentStatement::at))));

    private final JdbcClient jdbc;
    private final UserRepository users;

    ImportedUserRepository(JdbcClient jdbc, UserRepository users) {
        this.jdbc = jdbc;
        this.users = users;
    }

    /// Returns the accounts that hold these addresses or have confirmed their mailboxes. They are
    /// locked in the order of their IDs.
    public List<User> lock(List<EmailAddress> emails) {
        var ids =
                jdbc.sql(
                                """
                                select id from user_account
                                where email_key = any(array(select unnest(:keys::text[])))
                                   or confirmed_mailbox = any(array(select unnest(:mailboxes::text[])))
                                order by id
                                for no key update
                                """)
                        .param("keys", texts(emails, EmailAddress::key))
                        .param("mailboxes", texts(emails, EmailAddress::mailbox))
                        .query(RecordMapper.column(UUID.class))
                        .list();
        return ids.isEmpty() ? List.of() : users.findLockedByIdInOrderById(ids);
    }

    /// Stores the changes of accounts that [#lock] has returned.
    public void update(Collection<User> changed) {
        users.saveAllAndFlush(changed);
    }

    void add(List<User> added) {
        TABLE.insert(jdbc, added);
        QueryPlans.discard(jdbc);
    }

    private static @Nullable String address(User user) {
        var address = user.importedAddress();
        return address == null ? null : JsonMapper.shared().writeValueAsString(address);
    }

    private static String groups(User user) {
        return user.groups().stream()
                .map(it -> it.value().toString())
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static Function<User, @Nullable Object> ofChoice(
            Function<MarketingChoice, Object> part) {
        return user -> Optional.ofNullable(user.marketing()).map(part).orElse(null);
    }

    private static Function<User, @Nullable Object> stated(
            Function<ConsentStatement, Object> part) {
        return user -> Optional.ofNullable(user.consentStatement()).map(part).orElse(null);
    }
}
