/// The APIs of user-service that other services call.
@NullMarked
package com.winemall.starter.clients.api.user;

import org.jspecify.annotations.NullMarked;
