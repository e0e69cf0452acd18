package com.winemall.user.directory;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.starter.clients.api.DirectoryApi.MatchingMembers;
import com.winemall.starter.clients.api.DirectoryApi.MemberFilter;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberRepository;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Searches and filters members.
@Repository
class DirectoryRepository {

    private final JdbcClient jdbc;
    private final MemberRepository members;

    DirectoryRepository(JdbcClient jdbc, MemberRepository members) {
        this.jdbc = jdbc;
        this.members = members;
    }

    /// Returns the members who have each of the words in their name or address. Exact matches come
    /// first, then the newest.
    List<Member> search(String text, int max) {
        var words = Normalizer.normalize(text.strip(), Normalizer.Form.NFC).split("\\s+", -1);
        var ids =
                jdbc.sql(
                                """
                                select id
                                from member
                                where lower(replace(name, ' ', '') || ' ' || email)
                                          like all (:patterns::text[])
                                order by lower(:text) in (lower(name), email_key) desc, id desc
                                limit :max
                                """)
                        .param("patterns", texts(List.of(words), DirectoryRepository::containing))
                        .param("text", String.join(" ", words))
                        .param("max", max)
                        .query((row, _) -> row.getObject("id", UUID.class))
                        .list();
        return members.findByIdIn(ids).stream()
                .sorted(Comparator.comparingInt(member -> ids.indexOf(member.getId())))
                .toList();
    }

    private static String containing(String word) {
        return "%" + word.toLowerCase(Locale.ROOT).replaceAll("[\\\\%_]", "\\\\$0") + "%";
    }

    MatchingMembers matching(MemberFilter filter) {
        var matching = "from member where " + condition(filter);
        var order = Boolean.TRUE.equals(filter.byName()) ? "lower(name), id" : "id desc";
        var ids =
                jdbc.sql("select id " + matching + " order by " + order + " limit :limit::integer")
                        .param("group", filter.group())
                        .param("limit", filter.limit())
                        .query((row, _) -> row.getObject("id", UUID.class))
                        .list();
        long total =
                jdbc.sql("select count(*) " + matching)
                        .param("group", filter.group())
                        .query(Long.class)
                        .single();
        return new MatchingMembers(ids, total);
    }

    private static String condition(MemberFilter filter) {
        var ofGroup =
                filter.group() == null
                        ? "true"
                        : "group_ids <> '{}' and group_ids @> array[:group]";
        if (filter.only() == null) {
            return ofGroup;
        }
        return ofGroup
                + " and "
                + switch (filter.only()) {
                    case CONSENTING -> MemberRepository.CONSENTS_TO_ADVERTISING;
                    case NOT_CONSENTING ->
                            "(" + MemberRepository.CONSENTS_TO_ADVERTISING + ") is not true";
                    case UNCLAIMED -> "unclaimed";
                };
    }
}
