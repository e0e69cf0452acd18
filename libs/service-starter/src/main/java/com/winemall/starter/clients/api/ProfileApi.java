package com.winemall.starter.clients.api;

import com.winemall.starter.clients.ReadTimeout;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// The call of the public API in which user-service describes one member. Unlike [MemberLookupApi],
/// it is open to every role of staff.
@ReadTimeout(seconds = 4)
public interface ProfileApi {

    /// The answer is 404 if there is no such member.
    @GetExchange("/api/users/{id}")
    Profile profile(@PathVariable UUID id);
}
