package com.winemall.user.group;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.validation.PersonName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// The groups, and changes of their members. A user's row lists its groups, and each change is
/// published, so that notification-service knows who is in a group.
@Component
@Transactional
public class CustomerGroupService {

    /// The longest name of a group, in characters.
    public static final int NAME_LENGTH_MAX = 60;

    private static final int USERS_PER_QUERY = 1_000;

    private final GroupDefinitionRepository definitions;
    private final UserRepository users;
    private final UserEventPublisher events;
    private final JdbcClient jdbc;
    private final IdGenerator ids;

    CustomerGroupService(
            GroupDefinitionRepository definitions,
            UserRepository users,
            UserEventPublisher events,
            JdbcClient jdbc,
            IdGenerator ids) {
        this.definitions = definitions;
        this.users = users;
        this.events = events;
        this.jdbc = jdbc;
        this.ids = ids;
    }

    public static boolean isValidName(String name) {
        return name.length() <= NAME_LENGTH_MAX && PersonName.Validator.isPrintable(name);
    }

    /// Blocks changes of groups by other transactions until this one ends, so that no user joins a
    /// group that is being deleted. Call it before locking users.
    public void lock() {
        jdbc.sql("select pg_advisory_xact_lock(hashtext('customer groups'))").query(_ -> {});
    }

    /// Returns all groups, ordered by name.
    List<CustomerGroup> all() {
        return jdbc.sql(
                        """
                        select customer_group.id, customer_group.name, count(user_account.id) as members,
                               count(*) filter (where %s) as consenting
                        from customer_group
                        left join user_account on group_ids <> '{}' and group_ids @> array[customer_group.id]
                        group by customer_group.id order by lower(customer_group.name)
                        """
                                .formatted(UserRepository.CONSENTS_TO_MARKETING))
                .query(RecordMapper.of(CustomerGroup.class))
                .list();
    }

    /// Returns the names of these groups, in alphabetical order.
    public List<String> names(List<CustomerGroupId> groups) {
        return definitions
                .findAllById(groups.stream().map(CustomerGroupId::value).toList())
                .stream()
                .map(GroupDefinition::name)
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
    }

    public boolean exists(CustomerGroupId group) {
        return definitions.findOneById(group.value()).isPresent();
    }

    /// Finds a group by its name, in upper or lower case. This is SQL, because it has to compare
    /// names exactly as the unique index does.
    public Optional<CustomerGroupId> named(String name) {
        return jdbc.sql("select id from customer_group where lower(name) = lower(:name)")
                .param("name", name)
                .query(RecordMapper.column(CustomerGroupId.class))
                .optional();
    }

    /// The caller must hold the [#lock], and have seen that the name is free.
    public CustomerGroupId create(String name) {
        var id = ids.next();
        definitions.saveAndFlush(new GroupDefinition(id, name));
        return new CustomerGroupId(id);
    }

    /// The caller must hold the [#lock], and have seen that the name is free.
    void rename(CustomerGroupId group, String name) {
        var definition = definitions.findOneById(group.value()).orElseThrow();
        definition.rename(name);
        definitions.saveAndFlush(definition);
    }

    /// Deletes a group. Its members keep their accounts. The caller must hold the [#lock].
    void delete(CustomerGroupId group) {
        var inGroup = membersOf(group).stream().map(GroupMember::id).collect(Collectors.toSet());
        changeMembers(group, Set.of(), inGroup);
        definitions.findOneById(group.value()).ifPresent(definitions::delete);
    }

    /// Ignores ids that no user has. The caller must hold the [#lock].
    ///
    /// @throws ProblemException `TOO_MANY_GROUPS`
    void changeMembers(CustomerGroupId group, Set<UUID> toAdd, Set<UUID> toRemove) {
        // The ids are sorted as texts, which is the order in which PostgreSQL locks their rows.
        var sorted =
                Stream.concat(toAdd.stream(), toRemove.stream())
                        .distinct()
                        .sorted(Comparator.comparing(UUID::toString));
        List<User> changed = new ArrayList<>();
        for (var batch : sorted.gather(Gatherers.windowFixed(USERS_PER_QUERY)).toList()) {
            for (var user : users.findLockedByIdInOrderById(batch)) {
                if (toAdd.contains(user.getId()) ? join(user, group) : user.leaveGroup(group)) {
                    changed.add(user);
                }
            }
        }
        users.saveAllAndFlush(changed);
        events.publishChanges(changed);
    }

    private static boolean join(User user, CustomerGroupId group) {
        if (!user.canJoin(group)) {
            throw new ProblemException(
                    UserProblem.TOO_MANY_GROUPS,
                    "The customer %s is already in %d groups"
                            .formatted(user.id(), User.GROUPS_MAX));
        }
        return user.join(group);
    }

    /// Returns the members of a group, ordered by name.
    public List<GroupMember> membersOf(CustomerGroupId group) {
        return jdbc.sql(
                        """
                        select id, email, name from user_account
                        where group_ids <> '{}' and group_ids @> array[:group] order by name, id
                        """)
                .param("group", group.value())
                .query(RecordMapper.of(GroupMember.class))
                .list();
    }

    /// A member of a customer group.
    ///
    /// @param id the customer ID
    /// @param email the email address
    /// @param name the customer's name
    public record GroupMember(UUID id, String email, String name) {}

    /// A customer group.
    ///
    /// @param id the group ID
    /// @param name the group name
    /// @param members the number of members
    /// @param consenting the number of members who may be sent marketing emails
    record CustomerGroup(UUID id, String name, int members, int consenting) {}
}
