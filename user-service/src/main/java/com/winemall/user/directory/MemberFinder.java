package com.winemall.user.directory;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.user.member.Member;
import com.winemall.user.member.Members;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Searches members by parts of their name or address.
@Component
class MemberFinder {

    private final JdbcClient jdbc;
    private final Members members;

    MemberFinder(JdbcClient jdbc, Members members) {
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
                        .param("patterns", texts(List.of(words), MemberFinder::containing))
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
}
