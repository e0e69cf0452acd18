package com.winemall.user;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.AddedColumns;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sign-up, login and profiles while a newer version's migration adds columns.
@UserServiceTest
@Tag("nightly")
class AddedColumnsIT {

    private final DataSource database;
    private final Api api;

    AddedColumnsIT(DataSource database, Api api) {
        this.database = database;
        this.api = api;
    }

    @Test
    void no_request_fails_while_columns_are_added() {
        AddedColumns.assertHarmless(
                database,
                () -> {
                    var user = api.aUser();
                    assertThat(api.login(user.email(), "a wrong one").status()).isEqualTo(401);
                    assertThat(api.refresh(user.refreshToken()).status()).isEqualTo(200);
                    assertThat(
                                    api.patch(
                                                    "/api/users/me",
                                                    Map.of("name", "Bora"),
                                                    user.bearer())
                                            .status())
                            .isEqualTo(200);
                    assertThat(api.deleteAccount(user).status()).isEqualTo(204);
                });
    }
}
