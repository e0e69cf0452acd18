package com.winemall.starter.clients.api.user;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal user-service API that gives order-service a customer's name, language and address.
@ReadTimeout(seconds = 4)
public interface AddresseeLookupApi {

    /// Former customers are omitted.
    @PostExchange("/lookups/addressees")
    List<Addressee> addressees(@RequestBody Set<UUID> ids);

    /// @param email the address that a withdrawal statement must name
    record Addressee(CustomerId id, String name, Language language, String email) {}
}
