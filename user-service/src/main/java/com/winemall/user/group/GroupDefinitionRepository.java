package com.winemall.user.group;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/// The groups. They need no locks of their own, because they change only under
/// [CustomerGroupService#lock()].

public interface GroupDefinitionRepository extends Repository<GroupDefinition, UUID> {

    Optional<GroupDefinition> findOneById(UUID id);

    List<GroupDefinition> findAllById(Iterable<UUID> ids);

    GroupDefinition saveAndFlush(GroupDefinition group);

    void delete(GroupDefinition group);
}
