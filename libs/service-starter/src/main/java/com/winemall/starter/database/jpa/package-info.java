/// What a service needs to use JPA beside `JdbcClient`. Hibernate's settings are in
/// `service-defaults.yaml`.
@NullMarked
package com.winemall.starter.database.jpa;

import org.jspecify.annotations.NullMarked;
