package com.winemall.user.apikey;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.security.AccessRules;
import com.winemall.tokens.KeyExchange;
import com.winemall.user.token.AccessTokenIssuer;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Gives the gateways an access token for an API key. No route leads here from outside.
@RestController
class KeyExchangeController {

    private final ApiKeyRepository keys;
    private final AccessTokenIssuer tokens;

    KeyExchangeController(ApiKeyRepository keys, AccessTokenIssuer tokens) {
        this.keys = keys;
        this.tokens = tokens;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @PostMapping(KeyExchange.PATH)
    KeyExchange.Response exchange(@RequestBody KeyExchange.Request body) {
        return new KeyExchange.Response(
                keys.use(new Secret(body.key()))
                        .map(key ->
                                tokens.issueToKey(
                                        key.id(), key.name(), key.roles(), key.expiresAt()))
                        .map(token -> token.value().value())
                        .orElse(null));
    }
}
