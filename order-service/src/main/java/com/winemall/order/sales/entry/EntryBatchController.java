package com.winemall.order.sales.entry;

import com.winemall.firstcome.batches.EntryBatchHandler;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Takes the entries that the gateway has collected into a batch. This path cannot be reached from
/// outside.
@RestController
class EntryBatchController {

    private final EntryBatchHandler batches;
    private final SaleEntryHandler entries;

    EntryBatchController(EntryBatchHandler batches, SaleEntryHandler entries) {
        this.batches = batches;
        this.entries = entries;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @PostMapping("/batches/entries")
    void enter(@RequestBody EntryBatchHandler.Batch batch, HttpServletResponse response)
            throws IOException {
        batches.handle(batch, entries, response);
    }
}
