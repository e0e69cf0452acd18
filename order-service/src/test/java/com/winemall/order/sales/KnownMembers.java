package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.order.shop.Members;
import com.winemall.order.shop.Members.Member;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/// Stands in for user-service's lookups.
public final class KnownMembers implements Members {

    private final List<Member> members = new CopyOnWriteArrayList<>();

    public Member add(String name, boolean emailConfirmed) {
        var id = new CustomerId(UUID.randomUUID());
        var member = new Member(id, id + "@example.com", name, emailConfirmed, false);
        members.add(member);
        return member;
    }

    @Override
    public List<Member> withEmails(Collection<String> emails, String authorization) {
        return members.stream()
                .filter(it -> emails.stream().anyMatch(it.email()::equalsIgnoreCase))
                .toList();
    }

    @Override
    public List<Member> withIds(Collection<CustomerId> ids, String authorization) {
        return members.stream().filter(it -> ids.contains(it.id())).toList();
    }
}
