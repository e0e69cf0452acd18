/// Publish and subscribe between the instances of this service, with PostgreSQL's `LISTEN` and
/// `NOTIFY`. A notification is never delivered before the commit that causes it, so a receiver sees
/// the change in the database.
@NullMarked
package com.winemall.starter.database.pubsub;

import org.jspecify.annotations.NullMarked;
