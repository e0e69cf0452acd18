package com.winemall.starter.clients.api.user;

import com.winemall.starter.clients.ReadTimeout;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// The public user-service endpoint that returns a user's profile. Unlike [UserLookupApi], it is
/// open to every staff role.
@ReadTimeout(seconds = 4)
public interface ProfileApi {

    /// Responds with 404 if there is no such user.
    @GetExchange("/api/users/{id}")
    Profile profile(@PathVariable UUID id);
}
