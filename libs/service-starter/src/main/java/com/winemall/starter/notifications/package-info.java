/// PostgreSQL notifications between the instances of this service. They are delivered with the
/// commit, so a receiver sees the change in the database.
@NullMarked
package com.winemall.starter.notifications;

import org.jspecify.annotations.NullMarked;
