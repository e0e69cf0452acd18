package com.winemall.coupon.campaign;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.Repository;

/// The definitions of campaigns. Change them through [CampaignRepository], which also changes their
/// pools.
public interface CampaignDefinitionRepository extends Repository<CampaignDefinition, UUID> {

    Optional<CampaignDefinition> findOneById(UUID id);

    /// Locks the row until the transaction ends. Claims do not wait for this lock.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<CampaignDefinition> findLockedById(UUID id);

    Page<CampaignDefinition> findAll(Pageable page);

    CampaignDefinition saveAndFlush(CampaignDefinition definition);
}
