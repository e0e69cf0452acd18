package com.winemall.user.admin;

import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import com.winemall.starter.secret.Secret;
import com.winemall.tokens.Role;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserServiceTest;
import com.winemall.user.admin.FirstAdministratorInitializer.AdminSettings;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.password.PasswordHasher;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.core.env.Environment;

@UserServiceTest
class FirstAdministratorInitializerIT {

    private final Api api;
    private final Environment environment;
    private final UserRepository users;
    private final RegisterUsersHandler registerUsers;
    private final PasswordHasher passwords;

    FirstAdministratorInitializerIT(
            Api api,
            Environment environment,
            UserRepository users,
            RegisterUsersHandler registerUsers,
            PasswordHasher passwords) {
        this.api = api;
        this.environment = environment;
        this.users = users;
        this.registerUsers = registerUsers;
        this.passwords = passwords;
    }

    @Test
    void the_local_malls_administrator_can_log_in() {
        var profile = api.get("/api/users/me", bearer(api.administratorToken()));

        assertThat(profile.text("email")).isEqualTo("admin@winemall.local");
    }

    @Test
    void concurrent_starts_register_one_administrator() {
        AtOnce.run(
                6,
                instance -> {
                    start("chief@example.test", "password of instance " + instance);
                    return instance;
                });
        var first = users.findByEmailKey("chief@example.test").orElseThrow();

        start("Chief@Example.test", "changed in the configuration");

        var still = users.findByEmailKey("chief@example.test").orElseThrow();
        assertThat(still.id()).isEqualTo(first.id());
        assertThat(still.passwordHash()).isEqualTo(first.passwordHash());
        assertThat(still.role()).isEqualTo(Role.ADMIN);
    }

    @Test
    void an_existing_user_does_not_become_administrator() {
        var user = api.aUser();

        start(user.email(), "a fine password");

        assertThat(users.findByEmailKey(user.email().toLowerCase(Locale.ROOT)))
                .hasValueSatisfying(same -> assertThat(same.role()).isEqualTo(Role.CUSTOMER));
    }

    @Test
    void an_address_without_an_account_gets_none_once_the_shop_has_an_administrator() {
        start("departed@example.test", "the password in the configuration", users);

        assertThat(users.findByEmailKey("departed@example.test")).isEmpty();
    }

    /// Starts as in a new shop. The other tests need their administrator, so it is only hidden.
    private void start(String email, String password) {
        var ofNewShop = mock(UserRepository.class, delegatesTo(users));
        doReturn(false).when(ofNewShop).existsByRole(Role.ADMIN);
        start(email, password, ofNewShop);
    }

    private void start(String email, String password, UserRepository accounts) {
        new FirstAdministratorInitializer(
                        new AdminSettings(email, new Secret(password)),
                        environment,
                        accounts,
                        registerUsers,
                        passwords)
                .run(new DefaultApplicationArguments());
    }
}
