package com.winemall.user.account;

import com.winemall.starter.database.commit.CommitOwner;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.database.commit.Linger;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.account.ProofOfWorkService.Solution;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.User;
import com.winemall.user.email.SubscribeHandler;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.session.NewLogin;
import com.winemall.user.session.Session;
import com.winemall.user.session.SessionRepository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Adds a guest with its first login (ADR 113). Concurrent sign-ups share one transaction (ADR 6).
@Component
public class GuestSignUpHandler implements CommitOwner {

    private static final int BATCH_MAX = 200;
    private static final Linger LINGER = new Linger(Duration.ofMillis(1), Duration.ofMillis(30), 1);
    private static final int QUEUE_MAX = 5_000;

    private final RegisterUsersHandler registerUsers;
    private final SessionRepository sessions;
    private final ProofOfWorkService proofs;
    private final PasswordHasher passwords;
    private final SubscribeHandler subscriptions;
    private final GroupCommit<SignUp, Optional<Guest>> commits;

    GuestSignUpHandler(
            RegisterUsersHandler registerUsers,
            SessionRepository sessions,
            ProofOfWorkService proofs,
            PasswordHasher passwords,
            SubscribeHandler subscriptions,
            TransactionOperations transaction) {
        this.registerUsers = registerUsers;
        this.sessions = sessions;
        this.proofs = proofs;
        this.passwords = passwords;
        this.subscriptions = subscriptions;
        this.commits =
                new GroupCommit<>(
                        "guests", transaction, this::addAll, BATCH_MAX, LINGER, QUEUE_MAX);
    }

    /// Always adds a new guest, even if an account or another guest has the address.
    ///
    /// @throws ProblemException `PROOF_REQUIRED`
    public Guest handle(GuestSignUp guest, @Nullable String userAgent) {
        var email = new EmailAddress(guest.email());
        var proof = proofs.require(email, guest.proof()).orElse(null);
        var user = NewUser.withoutPassword(email, guest.name(), guest.locale(), passwords);
        boolean subscribes = Boolean.TRUE.equals(guest.marketing());
        var added =
                commits.commit(new SignUp(user, subscribes, proof, userAgent))
                        .orElseThrow(() -> proofs.proofRequired(email));
        if (subscribes) {
            subscriptions.requestFor(added.user());
        }
        return added;
    }

    /// Returns no guest for a proof that has been spent before.
    private List<Optional<Guest>> addAll(List<SignUp> signUps) {
        List<Optional<User>> users = new ArrayList<>();
        List<NewLogin> logins = new ArrayList<>();
        for (var signUp : signUps) {
            if (signUp.proof() == null || proofs.trySpend(signUp.proof())) {
                var user = registerUsers.guest(signUp.user());
                if (signUp.subscribes()) {
                    user.requestSubscription();
                }
                users.add(Optional.of(user));
                logins.add(new NewLogin(user.id(), null, signUp.userAgent(), null));
            } else {
                users.add(Optional.empty());
            }
        }
        registerUsers.addWithoutClaim(users.stream().flatMap(Optional::stream).toList());
        var opened = sessions.open(logins).iterator();
        return users.stream().map(user -> user.map(it -> new Guest(it, opened.next()))).toList();
    }

    @Override
    public GroupCommit<?, ?> commits() {
        return commits;
    }

    public record Guest(User user, Session session) {}

    private record SignUp(
            NewUser user,
            boolean subscribes,
            @Nullable Solution proof,
            @Nullable String userAgent) {}
}
