package com.winemall.starter.clients.api;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal user-service API that gives order-service the addressee and language of an invoice.
@ReadTimeout(seconds = 4)
public interface AddresseeLookupApi {

    /// Former customers are omitted.
    @PostExchange("/lookups/addressees")
    List<Addressee> addressees(@RequestBody Set<UUID> ids);

    record Addressee(CustomerId id, String name, Language language) {}
}
