package com.winemall.user.domain;

import com.winemall.starter.search.NameFoldingJob;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Gives users their [User#searchText] after a migration has left it null.
@Component
class UserFoldingJob extends NameFoldingJob {

    UserFoldingJob(JdbcClient jdbc) {
        super(jdbc, "user_account", "id", "name, email, imported_address ->> 'line2'");
    }
}
