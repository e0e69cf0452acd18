package com.winemall.user.member;

import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.booleans;
import static com.winemall.starter.jdbc.SqlArrays.longs;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.tokens.Role;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.postgresql.util.PSQLException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The members. [RegisterMembersHandler] adds them.
@Component
public class Members {

    private static final String SELECT =
            """
            select id, email, name, password_hash, locale, grade, role, email_confirmed,
                   confirmed_mailbox, adult, identity_hash, period_from, period_until, version,
                   created_at, confirmed_at
            from member
            """;

    private static final Set<String> EMAIL_CONSTRAINTS =
            Set.of("member_email_once", "member_mailbox_once");

    private final JdbcClient jdbc;

    Members(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Optional<Member> findById(UUID id) {
        return find("where id = ?", id);
    }

    /// @param key an [EmailAddress#key()]
    public Optional<Member> findByEmailKey(String key) {
        return find("where email_key = ?", key);
    }

    /// @param keys each an [EmailAddress#key()]
    List<Member> findAll(List<UUID> ids, List<String> keys) {
        return jdbc.sql(SELECT + "where id = any(:ids::uuid[]) or email_key = any(:keys::text[])")
                .param("ids", texts(ids, id -> id))
                .param("keys", texts(keys, key -> key))
                .query((row, _) -> new Member(row))
                .list();
    }

    /// Members who have each of the words in their name or address. Exact matches come first, then
    /// the newest.
    List<Member> search(String text, int max) {
        var words = Normalizer.normalize(text.strip(), Normalizer.Form.NFC).split("\\s+", -1);
        return jdbc.sql(
                        SELECT
                                + """
                                where lower(replace(name, ' ', '') || ' ' || email)
                                          like all (:patterns::text[])
                                order by lower(:text) in (lower(name), email_key) desc, id desc
                                limit :max
                                """)
                .param("patterns", texts(List.of(words), Members::containing))
                .param("text", String.join(" ", words))
                .param("max", max)
                .query((row, _) -> new Member(row))
                .list();
    }

    private static String containing(String word) {
        return "%" + word.toLowerCase(Locale.ROOT).replaceAll("[\\\\%_]", "\\\\$0") + "%";
    }

    /// Locks the row until the transaction ends. Each change of a member, and each login, does.
    public Optional<Member> lock(UUID id) {
        return find("where id = ? for no key update", id);
    }

    private Optional<Member> find(String condition, Object value) {
        return jdbc.sql(SELECT + condition)
                .param(value)
                .query((row, _) -> new Member(row))
                .optional();
    }

    boolean hasAdministratorBesides(CustomerId id) {
        return jdbc.sql("select exists (select from member where role = 'ADMIN' and id <> :id)")
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// The column `administrator` is read by the previous version instead of the role.
    ///
    /// @throws EmailTaken if one of the addresses belongs to a member
    void add(List<Member> members) {
        claim(
                members,
                members.stream().map(member -> new EmailAddress(member.email())).toList(),
                false);
        write(
                jdbc.sql(
                                """
                                insert into member (id, email, name, password_hash, locale, grade, role,
                                                    administrator, email_confirmed, confirmed_mailbox,
                                                    adult, version, created_at)
                                select *
                                from unnest(:ids::uuid[], :emails::text[], :names::text[], :hashes::text[],
                                            :locales::text[], :grades::text[], :roles::text[],
                                            :administrators, :confirmed, :mailboxes::text[], :adults,
                                            :versions, :times::timestamptz[])
                                """)
                        .param("ids", texts(members, Member::id))
                        .param("emails", texts(members, Member::email))
                        .param("names", texts(members, Member::name))
                        .param("hashes", texts(members, Member::passwordHash))
                        .param("locales", texts(members, member -> member.locale().code()))
                        .param("grades", texts(members, Member::grade))
                        .param("roles", texts(members, Member::role))
                        .param(
                                "administrators",
                                booleans(members, member -> member.role() == Role.ADMIN))
                        .param("confirmed", booleans(members, Member::emailConfirmed))
                        .param("mailboxes", texts(members, Member::confirmedMailbox))
                        .param("adults", booleans(members, Member::adult))
                        .param("versions", longs(members, Member::version))
                        .param("times", texts(members, Member::createdAt)));
    }

    /// Reserves an address for a locked member who is about to confirm it, until the transaction
    /// ends.
    ///
    /// @throws EmailTaken if another member has the address, or has confirmed the same mailbox
    void claim(Member member, EmailAddress email) {
        claim(List.of(member), List.of(email), true);
    }

    /// The constraints would refuse the same, but PostgreSQL would write the address into its log.
    private void claim(List<Member> claimants, List<EmailAddress> emails, boolean isConfirmed) {
        jdbc.sql(
"""
select pg_advisory_xact_lock(hashtextextended('mailbox ' || mailbox, 0))
from (select distinct unnest(:mailboxes::text[]) as mailbox order by 1) as sorted
""")
                .param("mailboxes", texts(emails, EmailAddress::mailbox))
                .query()
                .listOfRows();
        boolean isTaken =
                jdbc.sql(
"""
select exists (select
               from member
               where id <> all(:ids::uuid[])
                 and (email_key = any(:keys::text[])
                      or :confirmed and confirmed_mailbox = any(:mailboxes::text[])))
""")
                        .param("ids", texts(claimants, Member::id))
                        .param("keys", texts(emails, EmailAddress::key))
                        .param("confirmed", isConfirmed)
                        .param("mailboxes", texts(emails, EmailAddress::mailbox))
                        .query(Boolean.class)
                        .single();
        if (isTaken) {
            throw new EmailTaken();
        }
    }

    /// Stores a locked member as its next version.
    ///
    /// @throws EmailTaken if another member has the address, or has confirmed the same mailbox
    public void update(Member member) {
        write(
                jdbc.sql(
                                """
                                update member
                                set email = :email, name = :name, password_hash = :hash, locale = :locale,
                                    grade = :grade, role = :role, administrator = (:role = 'ADMIN'),
                                    email_confirmed = :confirmed, confirmed_mailbox = :mailbox,
                                    adult = :adult, identity_hash = :identity, period_from = :periodFrom,
                                    confirmed_at = :confirmedAt, version = :version
                                where id = :id
                                """)
                        .param("id", member.id().value())
                        .param("email", member.email())
                        .param("name", member.name())
                        .param("hash", member.passwordHash())
                        .param("locale", member.locale().code())
                        .param("grade", member.grade().name())
                        .param("role", member.role().name())
                        .param("confirmed", member.emailConfirmed())
                        .param("mailbox", member.confirmedMailbox())
                        .param("adult", member.adult())
                        .param("identity", member.identityHash())
                        .param("confirmedAt", utc(member.confirmedAt()))
                        .param("periodFrom", utc(member.period().from()))
                        .param("version", member.incrementVersion()));
    }

    private static void write(JdbcClient.StatementSpec statement) {
        try {
            statement.update();
        } catch (DuplicateKeyException e) {
            if (e.getCause() instanceof PSQLException cause
                    && cause.getServerErrorMessage() != null
                    && EMAIL_CONSTRAINTS.contains(cause.getServerErrorMessage().getConstraint())) {
                throw new EmailTaken();
            }
            throw e;
        }
    }

    void delete(Member member) {
        jdbc.sql("delete from member where id = :id").param("id", member.id().value()).update();
    }
}
