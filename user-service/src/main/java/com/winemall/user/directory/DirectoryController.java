package com.winemall.user.directory;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.user.member.Member;
import com.winemall.user.member.Members;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// The accounts in the console's list of customers. order-service puts that list together, because
/// it can be sorted by what the customers have spent: it asks for the ids, and then for the entries
/// of one page.
@RestController
@RequestMapping("/api/users/directory")
class DirectoryController {

    private final Members members;
    private final JdbcClient jdbc;

    DirectoryController(Members members, JdbcClient jdbc) {
        this.members = members;
        this.jdbc = jdbc;
    }

    @Operation(summary = "List the ids of the members who match a filter")
    @GetMapping("/ids")
    MatchingMembers matchingMembers(@Valid MemberFilter filter) {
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

    /// Unknown ids are left out.
    @Operation(summary = "Get the directory's entries of some members")
    @PostMapping("/entries")
    List<DirectoryEntry> directoryEntries(@Valid @RequestBody WantedEntries body) {
        return members.findAllById(body.ids()).stream().map(DirectoryEntry::of).toList();
    }

    /// @param byName true for the order of the names; otherwise the newest account comes first
    /// @param limit absent for all
    record MemberFilter(
            @Nullable UUID group,
            @Nullable Only only,
            @Nullable Boolean byName,
            @Nullable @Min(1) Integer limit) {}

    enum Only {
        CONSENTING,
        NOT_CONSENTING,
        UNCLAIMED
    }

    /// @param total how many members match, whatever the limit
    record MatchingMembers(List<UUID> ids, long total) {}

    record WantedEntries(@NotNull @Size(max = 100) List<@NotNull UUID> ids) {}

    /// @param consenting whether advertising may be sent
    record DirectoryEntry(
            UUID id,
            String email,
            String name,
            List<CustomerGroupId> groups,
            @Nullable String note,
            boolean unclaimed,
            boolean consenting) {

        static DirectoryEntry of(Member member) {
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
}
