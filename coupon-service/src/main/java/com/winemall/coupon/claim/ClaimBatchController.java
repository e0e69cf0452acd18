package com.winemall.coupon.claim;

import com.winemall.firstcome.batches.EntryBatchHandler;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Takes the claims that have waited at the gateway. No route leads here from outside.
@RestController
class ClaimBatchController {

    private final EntryBatchHandler batches;
    private final ClaimEntryHandler claims;

    ClaimBatchController(EntryBatchHandler batches, ClaimEntryHandler claims) {
        this.batches = batches;
        this.claims = claims;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @PostMapping("/batches/claims")
    void claim(@RequestBody EntryBatchHandler.Batch batch, HttpServletResponse response)
            throws IOException {
        batches.handle(batch, claims, response);
    }
}
