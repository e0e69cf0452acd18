package com.winemall.planted.roles;

import org.springframework.jdbc.core.simple.JdbcClient;

interface CorkController {

    JdbcClient jdbc();
}
