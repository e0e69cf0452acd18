/// PostgreSQL notifications between the instances of this service. They are never delivered before
/// the commit that causes them, so a receiver sees the change in the database.
@NullMarked
package com.winemall.starter.notifications;

import org.jspecify.annotations.NullMarked;
