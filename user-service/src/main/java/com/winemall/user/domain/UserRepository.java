package com.winemall.user.domain;

import com.winemall.tokens.Role;
import jakarta.persistence.LockModeType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.Repository;

/// The users. [RegisterUsersHandler] adds them.
public interface UserRepository extends Repository<User, UUID> {

    /// The SQL condition that a row of `user_account` may be sent marketing. It says the same as
    /// [User#marketingDecision].
    String CONSENTS_TO_MARKETING =
            "marketing_agreed and (email_confirmed or marketing_source = 'IMPORT')";

    /// This is a query, because `findById` would report a lost connection as a missing user.
    Optional<User> findOneById(UUID id);

    /// Finds the account that holds an address: never a guest, nor one that
    /// [shares][User#sharesEmail] it.
    ///
    /// @param key an [EmailAddress#key()]
    Optional<User> findByEmailKey(String key);

    Optional<User> findFirstBySharedEmailKey(String key);

    Optional<User> findFirstBySharedEmailKeyAndPasswordHashOrderById(String key, String hash);

    /// Locks the row until the transaction ends, as each change of a user and each login does. The
    /// transaction must not have loaded the user before, because Hibernate would not read the row
    /// again.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<User> findLockedById(UUID id);

    /// Locks the row like [#findLockedById].
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<User> findLockedByEmailKey(String key);

    /// Locks the rows like [#findLockedById], in the order of their ids.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<User> findLockedByIdInOrderById(Collection<UUID> ids);

    /// Locks the rows like [#findLockedById], in the order of their ids.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<User> findLockedByEmailKeyOrSharedEmailKeyOrderById(String key, String sameKey);

    /// Locks the row like [#findLockedById].
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<User> findLockedByUnsubscribeToken(String token);

    List<User> findByIdIn(Collection<UUID> ids);

    List<User> findByIdInOrEmailKeyIn(Collection<UUID> ids, Collection<String> keys);

    List<User> findByRole(Role role);

    boolean existsByRole(Role role);

    boolean existsByRoleAndId(Role role, UUID id);

    boolean existsByRoleAndIdNot(Role role, UUID id);

    /// Writes a changed user at once, so that [User#version()] is the new version and SQL sees the
    /// change.
    User saveAndFlush(User user);

    <S extends User> List<S> saveAllAndFlush(Iterable<S> users);

    void delete(User user);
}
