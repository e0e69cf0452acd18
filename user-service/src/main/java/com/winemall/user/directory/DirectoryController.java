package com.winemall.user.directory;

import com.winemall.starter.clients.api.DirectoryApi;
import com.winemall.user.member.Member;
import com.winemall.user.member.Members;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

/// The accounts in the console's list of customers. order-service puts that list together, because
/// it can be sorted by what the customers have spent: it asks for the ids, and then for the entries
/// of one page.
@RestController
class DirectoryController implements DirectoryApi {

    private final Members members;
    private final JdbcClient jdbc;

    DirectoryController(Members members, JdbcClient jdbc) {
        this.members = members;
        this.jdbc = jdbc;
    }

    @Operation(
            summary = "List matching user IDs",
            description =
                    """
                    order-service builds `GET /api/customers/directory` from this endpoint and `POST
                    /api/users/directory/entries`.
                    """)
    @RolesAllowed("SUPPORT")
    @Override
    public MatchingMembers matchingMembers(MemberFilter filter) {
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
                    case CONSENTING -> Members.CONSENTS_TO_ADVERTISING;
                    case NOT_CONSENTING -> "(" + Members.CONSENTS_TO_ADVERTISING + ") is not true";
                    case UNCLAIMED -> "unclaimed";
                };
    }

    @Operation(summary = "Look up directory entries", description = "Accepts up to 100 IDs.")
    @RolesAllowed("SUPPORT")
    @Override
    public List<DirectoryEntry> directoryEntries(WantedEntries body) {
        return members.findByIdIn(body.ids()).stream().map(DirectoryController::entryOf).toList();
    }

    private static DirectoryEntry entryOf(Member member) {
        var decision = member.membership().advertising();
        return new DirectoryEntry(
                member.getId(),
                member.email(),
                member.name(),
                member.groups(),
                member.note(),
                member.isUnclaimed(),
                decision != null && decision.agreed());
    }
}
