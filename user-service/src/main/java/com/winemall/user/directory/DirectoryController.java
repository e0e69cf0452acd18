package com.winemall.user.directory;

import com.winemall.starter.clients.api.user.DirectoryApi;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.RestController;

/// The accounts in the console's list of customers. order-service puts that list together, because
/// it can be sorted by what the customers have spent: it requests the ids, and then the entries of
/// one page.
@RestController
class DirectoryController implements DirectoryApi {

    private final UserRepository users;
    private final DirectoryRepository directory;

    DirectoryController(UserRepository users, DirectoryRepository directory) {
        this.users = users;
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
    public MatchingUsers matchingUsers(UserFilter filter) {
        return directory.matching(filter);
    }

    @Operation(summary = "Look up directory entries", description = "Accepts up to 100 IDs.")
    @RolesAllowed("SUPPORT")
    @Override
    public List<DirectoryEntry> directoryEntries(DirectoryLookup body) {
        return users.findByIdIn(body.ids()).stream().map(DirectoryController::entryOf).toList();
    }

    private static DirectoryEntry entryOf(User user) {
        var decision = user.marketingDecision();
        return new DirectoryEntry(
                user.getId(),
                user.email(),
                user.name(),
                user.groups(),
                user.note(),
                user.isUnclaimed(),
                decision != null && decision.agreed());
    }
}
