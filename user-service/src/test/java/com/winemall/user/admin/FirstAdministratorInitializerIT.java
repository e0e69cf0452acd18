package com.winemall.user.admin;

import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.secret.Secret;
import com.winemall.tokens.Role;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserServiceTest;
import com.winemall.user.admin.FirstAdministratorInitializer.AdminSettings;
import com.winemall.user.member.MemberRepository;
import com.winemall.user.member.RegisterMembersHandler;
import com.winemall.user.password.PasswordHasher;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.core.env.Environment;

@UserServiceTest
class FirstAdministratorInitializerIT {

    private final Api api;
    private final Environment environment;
    private final MemberRepository members;
    private final RegisterMembersHandler registerMembers;
    private final PasswordHasher passwords;

    FirstAdministratorInitializerIT(
            Api api,
            Environment environment,
            MemberRepository members,
            RegisterMembersHandler registerMembers,
            PasswordHasher passwords) {
        this.api = api;
        this.environment = environment;
        this.members = members;
        this.registerMembers = registerMembers;
        this.passwords = passwords;
    }

    @Test
    void the_local_malls_administrator_can_log_in() {
        var own = api.get("/api/users/me", bearer(api.administratorToken()));

        assertThat(own.text("email")).isEqualTo("admin@winemall.local");
    }

    @Test
    void concurrent_starts_register_one_administrator() {
        AtOnce.run(
                6,
                instance -> {
                    start("chief@example.test", "password of instance " + instance);
                    return instance;
                });
        var first = members.findByEmailKey("chief@example.test").orElseThrow();

        start("Chief@Example.test", "changed in the configuration");

        var still = members.findByEmailKey("chief@example.test").orElseThrow();
        assertThat(still.id()).isEqualTo(first.id());
        assertThat(still.passwordHash()).isEqualTo(first.passwordHash());
        assertThat(still.role()).isEqualTo(Role.ADMIN);
    }

    @Test
    void an_existing_member_does_not_become_administrator() {
        var member = api.aMember();

        start(member.email(), "a fine password");

        assertThat(members.findByEmailKey(member.email().toLowerCase(Locale.ROOT)))
                .hasValueSatisfying(same -> assertThat(same.role()).isEqualTo(Role.CUSTOMER));
    }

    private void start(String email, String password) {
        new FirstAdministratorInitializer(
                        new AdminSettings(email, new Secret(password)),
                        environment,
                        members,
                        registerMembers,
                        passwords)
                .run(new DefaultApplicationArguments());
    }
}
