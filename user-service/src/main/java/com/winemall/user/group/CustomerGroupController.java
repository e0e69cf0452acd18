package com.winemall.user.group;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.group.CustomerGroupService.CustomerGroup;
import com.winemall.user.validation.PersonName;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/customer-groups")
@Transactional
class CustomerGroupController {

    private final CustomerGroupService groups;

    CustomerGroupController(CustomerGroupService groups) {
        this.groups = groups;
    }

    @Operation(
            summary = "List customer groups",
            description = "`consenting` counts the members who may be sent marketing emails.")
    @RolesAllowed("SUPPORT")
    @GetMapping
    List<CustomerGroup> customerGroups() {
        return groups.all();
    }

    @Operation(
            summary = "Create a customer group",
            description =
                    """
                    The name can be up to 60 characters and must be unique, ignoring case.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 GROUP_NAME_TAKEN")
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    CustomerGroup createGroup(@Valid @RequestBody GroupName body) {
        var name = body.name().strip();
        groups.lock();
        if (groups.named(name).isPresent()) {
            throw nameTaken();
        }
        return new CustomerGroup(groups.create(name).value(), name, 0, 0);
    }

    /// @param id the customer group ID
    @Operation(
            summary = "Rename a customer group",
            description =
                    """
                    The name can be up to 60 characters and must be unique, ignoring case.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 GROUP_NAME_TAKEN"})
    @PutMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void renameGroup(@PathVariable UUID id, @Valid @RequestBody GroupName body) {
        var name = body.name().strip();
        var group = lock(id);
        if (groups.named(name).filter(other -> !other.equals(group)).isPresent()) {
            throw nameTaken();
        }
        groups.rename(group, name);
    }

    /// @param id the customer group ID
    @Operation(
            summary = "Delete a customer group",
            description =
                    """
                    User accounts are kept. A sale tier that refers to the deleted group matches
                    no customers.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void deleteGroup(@PathVariable UUID id) {
        groups.delete(lock(id));
    }

    /// @param id the customer group ID
    @Operation(summary = "List group members", description = "Returns members sorted by name.")
    @RolesAllowed("SUPPORT")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/{id}/members")
    List<CustomerGroupService.GroupMember> groupMembers(@PathVariable UUID id) {
        return groups.membersOf(existing(id));
    }

    /// @param id the customer group ID
    @Operation(
            summary = "Add or remove group members",
            description =
                    """
                    Each list accepts up to 1,000 IDs; unknown IDs are ignored. A customer can
                    belong to up to 20 groups. Access tokens reflect the change after the next
                    refresh.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 TOO_MANY_GROUPS"})
    @PostMapping("/{id}/members")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeGroupMembers(@PathVariable UUID id, @Valid @RequestBody GroupChange body) {
        var toAdd = Set.copyOf(Objects.requireNonNullElse(body.add(), List.<UUID>of()));
        var toRemove = Set.copyOf(Objects.requireNonNullElse(body.remove(), List.<UUID>of()));
        if (!Collections.disjoint(toAdd, toRemove)) {
            throw ProblemException.invalid("remove", "must not have a customer who is also in add");
        }
        groups.changeMembers(lock(id), toAdd, toRemove);
    }

    private CustomerGroupId lock(UUID id) {
        groups.lock();
        return existing(id);
    }

    private CustomerGroupId existing(UUID id) {
        var group = new CustomerGroupId(id);
        if (!groups.exists(group)) {
            throw new ProblemException(CommonProblem.NOT_FOUND, "No group has the id " + id);
        }
        return group;
    }

    private static ProblemException nameTaken() {
        return new ProblemException(UserProblem.GROUP_NAME_TAKEN, "Choose another name");
    }

    /// A request to create or rename a customer group.
    ///
    /// @param name the group name, which must be unique ignoring case
    record GroupName(
            @NotNull @PersonName @Size(max = CustomerGroupService.NAME_LENGTH_MAX) String name) {}

    /// A group membership update.
    ///
    /// @param add the IDs of the customers to add
    /// @param remove the IDs of the customers to remove
    record GroupChange(
            @Nullable @Size(max = 1_000) List<@NotNull UUID> add,
            @Nullable @Size(max = 1_000) List<@NotNull UUID> remove) {}
}
