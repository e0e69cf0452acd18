package com.winemall.order.shop.clients;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.order.shop.UserClient;
import com.winemall.order.shop.UserDirectoryClient;
import com.winemall.starter.clients.LookupFailure;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.user.AddresseeLookupApi;
import com.winemall.starter.clients.api.user.AddresseeLookupApi.Addressee;
import com.winemall.starter.clients.api.user.ConfirmedEmailLookupApi;
import com.winemall.starter.clients.api.user.ConfirmedEmailLookupApi.ConfirmedEmail;
import com.winemall.starter.clients.api.user.DirectoryApi;
import com.winemall.starter.clients.api.user.DirectoryApi.UserFilter;
import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.clients.api.user.ProfileApi;
import com.winemall.starter.clients.api.user.UserLookupApi;
import com.winemall.starter.clients.api.user.UserLookupApi.Lookup;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;

/// Looks users up in user-service, for requests of staff, for invoices, for withdrawal statements
/// and for the offer of guest orders. Ordering, paying and the polling jobs of orders do not depend
/// on user-service.
@Component
class HttpUserClient implements UserClient, UserDirectoryClient {

    /// Lookups are split into requests of this size, so that even the longest addresses stay within
    /// the size limit of a request's body.
    private static final int LOOKUP_BATCH_SIZE = 500;

    private final ServiceClientFactory clients;

    HttpUserClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public List<User> withEmails(Collection<String> emails, String authorization) {
        return lookUpInBatches(emails, chunk -> new Lookup(chunk, null), authorization);
    }

    @Override
    public List<User> withIds(Collection<CustomerId> ids, String authorization) {
        return lookUpInBatches(uuids(ids), chunk -> new Lookup(null, chunk), authorization);
    }

    @Override
    public Optional<User> withId(CustomerId id, String authorization) {
        var api = clients.withToken(ProfileApi.class, ShopService.USERS, authorization);
        return execute(() -> {
            try {
                return Optional.of(user(api.profile(id.value())));
            } catch (HttpClientErrorException.NotFound _) {
                return Optional.empty();
            }
        });
    }

    @Override
    public Optional<Addressee> addressee(CustomerId id) {
        var api = clients.withServiceKey(AddresseeLookupApi.class, ShopService.USERS);
        return execute(() -> api.addressees(Set.of(id.value()))).stream().findAny();
    }

    @Override
    public ConfirmedEmail confirmedEmailOf(CustomerId id) {
        var api = clients.withServiceKey(ConfirmedEmailLookupApi.class, ShopService.USERS);
        return execute(() -> api.confirmedEmailOf(id.value()));
    }

    @Override
    public Matches matching(UserFilter filter, String authorization) {

        var found = execute(() -> directory(authorization).matchingUsers(filter));
        return new Matches(found.ids().stream().map(CustomerId::new).toList(), found.total());
    }

    @Override
    public List<Account> accounts(List<CustomerId> ids, String authorization) {
        var request = new DirectoryApi.DirectoryLookup(uuids(ids));
        return execute(() -> directory(authorization).directoryEntries(request)).stream()
                .map(HttpUserClient::account)
                .toList();
    }

    private DirectoryApi directory(String authorization) {
        return clients.withToken(DirectoryApi.class, ShopService.USERS, authorization);
    }

    private <T> List<User> lookUpInBatches(
            Collection<T> values, Function<List<T>, Lookup> lookup, String authorization) {
        var api = clients.withToken(UserLookupApi.class, ShopService.USERS, authorization);
        return values.stream()
                .gather(Gatherers.windowFixed(LOOKUP_BATCH_SIZE))
                .flatMap(chunk -> execute(() -> api.lookUp(lookup.apply(chunk))).stream())
                .map(HttpUserClient::user)
                .toList();
    }

    private static User user(Profile it) {
        return new User(
                it.id(),
                it.email(),
                it.name(),
                it.emailConfirmed(),
                it.adult(),
                it.unclaimed(),
                Objects.requireNonNullElse(it.groups(), List.of()));
    }

    private static Account account(DirectoryApi.DirectoryEntry it) {
        return new Account(
                new CustomerId(it.id()),
                it.email(),
                it.name(),
                it.groups().stream().map(CustomerGroupId::value).toList(),
                it.note(),
                it.unclaimed(),
                it.consenting());
    }

    private static List<UUID> uuids(Collection<CustomerId> ids) {
        return ids.stream().map(CustomerId::value).toList();
    }

    private static <T> T execute(Supplier<T> request) {
        try {
            return request.get();
        } catch (RestClientException e) {
            throw LookupFailure.unavailable(
                    e, "user-service did not return the customers; try again in a moment");
        }
    }
}
