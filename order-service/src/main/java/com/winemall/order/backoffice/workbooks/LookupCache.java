package com.winemall.order.backoffice.workbooks;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.order.shop.SkuClient;
import com.winemall.order.shop.UserClient;
import com.winemall.order.shop.UserClient.User;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The buyers and the merchant's numbers of wines that one request has looked up so far. Other
/// services store them.
public final class LookupCache {

    private final UserClient users;
    private final SkuClient skus;
    private final String authorization;
    private final boolean maySeeBuyers;

    private final Map<CustomerId, Optional<User>> buyers = new HashMap<>();
    private final Map<ProductId, Optional<String>> skuByProduct = new HashMap<>();

    /// @param maySeeBuyers false for cellar staff, who may not read users from user-service
    LookupCache(UserClient users, SkuClient skus, String authorization, boolean maySeeBuyers) {
        this.users = users;
        this.skus = skus;
        this.authorization = authorization;
        this.maySeeBuyers = maySeeBuyers;
    }

    /// @throws ProblemException `SERVICE_UNAVAILABLE` if user-service does not respond
    public void lookUpBuyers(Stream<CustomerId> ids) {
        var missing = ids.filter(it -> maySeeBuyers && !buyers.containsKey(it)).distinct().toList();
        var found = users.withIds(missing, authorization);
        missing.forEach(it -> buyers.put(it, Optional.empty()));
        found.forEach(it -> buyers.put(it.id(), Optional.of(it)));
    }

    /// @throws ProblemException `SERVICE_UNAVAILABLE` if product-service does not respond
    public void lookUpSkus(Stream<ProductId> ids) {
        var missing = ids.filter(it -> !skuByProduct.containsKey(it)).distinct().toList();
        var found = skus.of(missing, authorization);
        missing.forEach(it -> skuByProduct.put(it, Optional.ofNullable(found.get(it))));
    }

    /// Returns null for a former customer, and if the caller may not see buyers.
    public @Nullable String name(CustomerId id) {
        return buyers.getOrDefault(id, Optional.empty()).map(User::name).orElse(null);
    }

    /// Returns null where [#name] does.
    public @Nullable String email(CustomerId id) {
        return buyers.getOrDefault(id, Optional.empty()).map(User::email).orElse(null);
    }

    public @Nullable String sku(ProductId id) {
        return skuByProduct.getOrDefault(id, Optional.empty()).orElse(null);
    }

    boolean isFormerCustomer(CustomerId id) {
        return buyers.containsKey(id) && name(id) == null;
    }
}
