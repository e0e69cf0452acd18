package com.winemall.user.staff;

import java.util.UUID;
import org.springframework.data.repository.Repository;

/// The history of roles, to which entries are only added.
public interface RoleChangeEntryRepository extends Repository<RoleChangeEntry, UUID> {

    RoleChangeEntry saveAndFlush(RoleChangeEntry entry);
}
