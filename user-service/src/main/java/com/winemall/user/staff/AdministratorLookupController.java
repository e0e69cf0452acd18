package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.clients.api.AdministratorLookupApi;
import com.winemall.starter.security.AccessRules;
import com.winemall.tokens.Role;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberRepository;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.RestController;

/// Tells notification-service who gets the security notices. No route leads here from outside.
@RestController
class AdministratorLookupController implements AdministratorLookupApi {

    private final MemberRepository members;

    AdministratorLookupController(MemberRepository members) {
        this.members = members;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<CustomerId> administrators() {
        return members.findByRole(Role.ADMIN).stream().map(Member::id).toList();
    }
}
