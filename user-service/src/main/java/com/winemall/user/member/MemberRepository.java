package com.winemall.user.member;

import com.winemall.tokens.Role;
import jakarta.persistence.LockModeType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.Repository;

/// The members. [RegisterMembersHandler] adds them.
public interface MemberRepository extends Repository<Member, UUID> {

    /// The SQL condition that a row of `member` may be sent marketing. It says the same as
    /// [Member#membership].
    String CONSENTS_TO_MARKETING =
            "marketing_agreed and (email_confirmed or marketing_source = 'IMPORT')";

    /// This is a query, because `findById` would report a lost connection as a missing member.
    Optional<Member> findOneById(UUID id);

    /// @param key an [EmailAddress#key()]
    Optional<Member> findByEmailKey(String key);

    /// Locks the row until the transaction ends, as each change of a member and each login does.
    /// The transaction must not have loaded the member before, because Hibernate would not read the
    /// row again.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Member> findLockedById(UUID id);

    /// Locks the row like [#findLockedById].
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Member> findLockedByEmailKey(String key);

    /// Locks the rows like [#findLockedById], in the order of their ids.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Member> findLockedByIdInOrderById(Collection<UUID> ids);

    /// Locks the rows like [#findLockedById], in the order of their ids.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Member> findLockedByEmailKeyInOrConfirmedMailboxInOrderById(
            Collection<String> keys, Collection<String> mailboxes);

    /// Locks the row like [#findLockedById].
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Member> findLockedByUnsubscribeToken(String token);

    List<Member> findByIdIn(Collection<UUID> ids);

    List<Member> findByIdInOrEmailKeyIn(Collection<UUID> ids, Collection<String> keys);

    List<Member> findByRole(Role role);

    boolean existsByRoleAndId(Role role, UUID id);

    boolean existsByRoleAndIdNot(Role role, UUID id);

    /// Writes a changed member at once, so that [Member#version()] is the new version and SQL sees
    /// the change.
    Member saveAndFlush(Member member);

    <S extends Member> List<S> saveAllAndFlush(Iterable<S> members);

    void delete(Member member);
}
