package com.winemall.user.oidc;

import com.winemall.settings.installation.ShopUrl;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.secret.KeyCipher;
import com.winemall.user.secret.ServiceSecret;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/// The providers in the settings. A provider is first contacted when a user chooses it, so that the
/// service can start while a provider is down.
@Component
public class OidcProviderRegistry {

    private final List<Provider> providers;
    private final ShopUrl shop;
    private final KeyCipher cipher;
    private final Map<Provider, OidcClient> clients = new ConcurrentHashMap<>();

    OidcProviderRegistry(LoginSettings settings, ShopUrl shop, ServiceSecret secret) {
        this.providers =
                settings.providers().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(entry -> Provider.of(entry.getKey(), entry.getValue()))
                        .toList();
        this.shop = shop;
        this.cipher = new KeyCipher(secret.keyFor(ServiceSecret.Purpose.PROVIDER_TOKENS));
    }

    public List<Provider> all() {
        return providers;
    }

    /// @throws ProblemException `NOT_FOUND` or `PROVIDER_UNAVAILABLE`
    public OidcClient client(String id) {
        var provider =
                providers.stream()
                        .filter(it -> it.id().equals(id))
                        .findAny()
                        .orElseThrow(() ->
                                new ProblemException(
                                        CommonProblem.NOT_FOUND, "The shop has no such provider"));
        // With computeIfAbsent, requests would wait for each other's timeouts.
        var client = clients.get(provider);
        if (client == null) {
            client = new OidcClient(provider, shop, cipher);
            clients.put(provider, client);
        }
        return client;
    }
}
