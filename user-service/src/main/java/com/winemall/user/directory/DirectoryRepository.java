package com.winemall.user.directory;

import com.winemall.starter.clients.api.user.DirectoryApi.MatchingUsers;
import com.winemall.starter.clients.api.user.DirectoryApi.UserFilter;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.search.NameSearch;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Searches and filters users.
@Repository
class DirectoryRepository {

    private static final String EXACT =
            """
            where lower(name) = lower(:text) or email_key = lower(:text)
               or guest and lower(email collate "C") = lower(:text) or shared_email_key = lower(:text)
            """;

    /// A guest exists from the click on the checkout's button, even if the order is then rejected.
    private static final String IS_LISTED = "(not guest or orders_seen_at is not null)";

    private static final String NEWEST = "order by id desc limit 1000";

    private final JdbcClient jdbc;
    private final UserRepository users;

    DirectoryRepository(JdbcClient jdbc, UserRepository users) {
        this.jdbc = jdbc;
        this.users = users;
    }

    /// Returns the users who have each of the words in their name, email address or imported
    /// company. Exact matches come first, then the newest.
    List<User> search(String text, int max) {
        var search = new NameSearch(text);
        if (search.isEmpty()) {
            return List.of();
        }
        var whole = Normalizer.normalize(text.strip(), Normalizer.Form.NFC).replaceAll("\\s+", " ");
        // A frequent word has enough matches among the newest users. The index would return them
        // all.
        var newest = find(NEWEST, search, whole, max);
        var partial =
                newest.size() == max
                        ? newest
                        : find("where " + search.mayMatch("search_text"), search, whole, max);
        var ids =
                Stream.concat(find(EXACT, search, whole, max).stream(), partial.stream())
                        .distinct()
                        .limit(max)
                        .toList();
        return users.findByIdIn(ids).stream()
                .sorted(Comparator.comparingInt(user -> ids.indexOf(user.getId())))
                .toList();
    }

    /// `offset 0` keeps PostgreSQL from scanning all users by ID for a rare word.
    private List<UUID> find(String among, NameSearch search, String whole, int max) {
        return jdbc.sql(
                        """
                        select id from (select id, search_text from user_account %s offset 0) as candidate
                        where %s
                        order by id desc limit :max
                        """
                                .formatted(among, search.matches("search_text")))
                .params(search.parameters())
                .param("text", whole)
                .param("max", max)
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    MatchingUsers matching(UserFilter filter) {
        var matching = "from user_account where " + IS_LISTED + " and " + condition(filter);
        var order = Boolean.TRUE.equals(filter.byName()) ? "lower(name), id" : "id desc";
        var ids =
                jdbc.sql(
                                """
                                select unnest(ids[coalesce(cardinality(ids) - :last::integer, 0) + 1 : cardinality(ids)])
                                from (select array(select id %s order by %s limit :limit::integer) as ids offset 0) as found
                                """
                                        .formatted(matching, order))
                        .param("last", filter.last())
                        .param("group", filter.group())
                        .param("limit", filter.limit())
                        .query(RecordMapper.column(UUID.class))
                        .list();
        long total =
                jdbc.sql(
                                "select count(*) from (select %s order by id desc limit :max::bigint) as counted"
                                        .formatted(matching))
                        .param("max", filter.countLimit())
                        .param("group", filter.group())
                        .query(Long.class)
                        .single();
        return new MatchingUsers(ids, total);
    }

    private static String condition(UserFilter filter) {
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
                    case CONSENTING -> UserRepository.CONSENTS_TO_MARKETING;
                    case NOT_CONSENTING ->
                            "(" + UserRepository.CONSENTS_TO_MARKETING + ") is not true";
                    case UNCLAIMED -> "unclaimed";
                };
    }
}
