package com.winemall.user.directory;

import com.winemall.starter.clients.api.AddresseeLookupApi;
import com.winemall.starter.security.AccessRules;
import com.winemall.user.member.MemberRepository;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

/// No route leads here from outside.
@RestController
class AddresseeLookupController implements AddresseeLookupApi {

    private final MemberRepository members;

    AddresseeLookupController(MemberRepository members) {
        this.members = members;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<Addressee> addressees(Set<UUID> ids) {
        return members.findByIdIn(ids).stream()
                .map(it -> new Addressee(it.id(), it.name(), it.locale()))
                .toList();
    }
}
