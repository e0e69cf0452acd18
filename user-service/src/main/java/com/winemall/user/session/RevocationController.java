package com.winemall.user.session;

import com.winemall.tokens.Revocation;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Tells the gateways which access tokens to refuse. No route leads here from outside.
@RestController
class RevocationController {

    private final Revocations revocations;

    RevocationController(Revocations revocations) {
        this.revocations = revocations;
    }

    @GetMapping("/revocations")
    List<Revocation> all() {
        return revocations.all();
    }
}
