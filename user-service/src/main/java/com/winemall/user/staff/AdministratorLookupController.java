package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.clients.api.user.AdministratorLookupApi;
import com.winemall.starter.security.AccessRules;
import com.winemall.tokens.Role;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.RestController;

/// Lists for notification-service who gets the security notices. No route leads here from outside.
@RestController
class AdministratorLookupController implements AdministratorLookupApi {

    private final UserRepository users;

    AdministratorLookupController(UserRepository users) {
        this.users = users;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<CustomerId> administrators() {
        return users.findByRole(Role.ADMIN).stream().map(User::id).toList();
    }
}
