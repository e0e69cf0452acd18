package com.winemall.user.directory;

import com.winemall.starter.clients.api.DirectoryApi;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberRepository;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.RestController;

/// The accounts in the console's list of customers. order-service puts that list together, because
/// it can be sorted by what the customers have spent: it asks for the ids, and then for the entries
/// of one page.
@RestController
class DirectoryController implements DirectoryApi {

    private final MemberRepository members;
    private final DirectoryRepository directory;

    DirectoryController(MemberRepository members, DirectoryRepository directory) {
        this.members = members;
        this.directory = directory;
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
        return directory.matching(filter);
    }

    @Operation(summary = "Look up directory entries", description = "Accepts up to 100 IDs.")
    @RolesAllowed("SUPPORT")
    @Override
    public List<DirectoryEntry> directoryEntries(WantedEntries body) {
        return members.findByIdIn(body.ids()).stream().map(DirectoryController::entryOf).toList();
    }

    private static DirectoryEntry entryOf(Member member) {
        var decision = member.membership().marketing();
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
