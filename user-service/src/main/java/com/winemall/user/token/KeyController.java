package com.winemall.user.token;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import java.time.Duration;
import java.util.Map;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Publishes the public keys, by which the services verify access tokens.
@RestController
class KeyController {

    private static final CacheControl CACHING =
            CacheControl.maxAge(Duration.ofMinutes(5)).cachePublic();

    private final SigningKeyStore keys;

    KeyController(SigningKeyStore keys) {
        this.keys = keys;
    }

    @Operation(
            summary = "List JWT public keys",
            description =
                    """
                    Returns the JSON Web Key Set (JWKS) for access tokens, which are signed with
                    ES256.
                    """)
    @PermitAll
    @GetMapping("/.well-known/jwks.json")
    ResponseEntity<Map<String, Object>> listPublicKeys() {
        return ResponseEntity.ok().cacheControl(CACHING).body(keys.published().toJSONObject());
    }
}
