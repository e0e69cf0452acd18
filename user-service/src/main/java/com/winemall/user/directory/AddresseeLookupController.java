package com.winemall.user.directory;

import com.winemall.starter.clients.api.user.AddresseeLookupApi;
import com.winemall.starter.security.AccessRules;
import com.winemall.user.domain.UserRepository;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

/// No route leads here from outside.
@RestController
class AddresseeLookupController implements AddresseeLookupApi {

    private final UserRepository users;

    AddresseeLookupController(UserRepository users) {
        this.users = users;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<Addressee> addressees(Set<UUID> ids) {
        return users.findByIdIn(ids).stream()
                .map(it -> new Addressee(it.id(), it.name(), it.locale(), it.email()))
                .toList();
    }
}
