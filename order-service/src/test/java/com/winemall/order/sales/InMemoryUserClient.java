package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.order.shop.UserClient;
import com.winemall.order.shop.UserDirectoryClient;
import com.winemall.starter.clients.api.user.AddresseeLookupApi.Addressee;
import com.winemall.starter.clients.api.user.ConfirmedEmailLookupApi;
import com.winemall.starter.clients.api.user.DirectoryApi.UserFilter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Stands in for user-service's lookups.
public final class InMemoryUserClient implements UserClient, UserDirectoryClient {

    private final List<User> users = new CopyOnWriteArrayList<>();
    private final Map<UUID, List<CustomerId>> groups = new ConcurrentHashMap<>();
    private final Map<CustomerId, List<CustomerId>> guests = new ConcurrentHashMap<>();
    private volatile boolean isUnavailable;

    /// Sets the guests who have the account's email address.
    public void setGuests(CustomerId account, CustomerId... ids) {
        guests.put(account, List.of(ids));
    }

    /// Lets the lookups for invoices fail.
    public void setUnavailable(boolean unavailable) {
        isUnavailable = unavailable;
    }

    public User add(String name, boolean emailConfirmed) {
        return add(new CustomerId(UUID.randomUUID()), name, emailConfirmed);
    }

    public User add(CustomerId id, String name, boolean emailConfirmed) {
        var user = new User(id, id + "@example.com", name, emailConfirmed, false, null, List.of());
        users.add(user);
        return user;
    }

    /// Adds an imported account that has not been claimed.
    public User addUnclaimed(String name) {
        var id = new CustomerId(UUID.randomUUID());
        var user = new User(id, id + "@example.com", name, false, false, true, List.of());
        users.add(user);
        return user;
    }

    /// Returns the id of a new group, whose members are listed in this order.
    public UUID addGroup(User... inGroup) {
        var group = UUID.randomUUID();
        groups.put(group, Stream.of(inGroup).map(User::id).toList());
        return group;
    }

    @Override
    public Optional<Addressee> addressee(CustomerId id) {
        if (isUnavailable) {
            throw new IllegalStateException("user-service does not respond");
        }
        return withId(id, "").map(it -> new Addressee(id, it.name(), Language.ENGLISH, it.email()));
    }

    @Override
    public ConfirmedEmailLookupApi.ConfirmedEmail confirmedEmailOf(CustomerId id) {
        return new ConfirmedEmailLookupApi.ConfirmedEmail(
                "mailbox hash of " + id, guests.getOrDefault(id, List.of()));
    }

    @Override
    public Matches matching(UserFilter filter, String authorization) {
        var group = filter.group();
        var limit = filter.limit();
        var ids =
                group == null
                        ? users.stream().map(User::id).toList()
                        : groups.getOrDefault(group, List.of());
        return new Matches(
                ids.stream().limit(limit == null ? ids.size() : limit).toList(), ids.size());
    }

    @Override
    public List<Account> accounts(List<CustomerId> ids, String authorization) {
        return withIds(ids, authorization).stream()
                .map(it ->
                        new Account(
                                it.id(),
                                it.email(),
                                it.name(),
                                groupsOf(it.id()),
                                null,
                                it.unclaimed() != null,
                                false))
                .toList();
    }

    private List<UUID> groupsOf(CustomerId id) {
        return groups.entrySet().stream()
                .filter(it -> it.getValue().contains(id))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public List<User> withEmails(Collection<String> emails, String authorization) {
        Set<String> requested = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        requested.addAll(emails);
        return users.stream().filter(it -> requested.contains(it.email())).toList();
    }

    @Override
    public Optional<User> withId(CustomerId id, String authorization) {
        return withIds(List.of(id), authorization).stream().findAny();
    }

    @Override
    public List<User> withIds(Collection<CustomerId> ids, String authorization) {
        var requested = Set.copyOf(ids);
        return users.stream().filter(it -> requested.contains(it.id())).toList();
    }
}
