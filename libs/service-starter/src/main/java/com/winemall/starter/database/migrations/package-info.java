/// Schema migrations during a rollout, and the checks of the database that come before them.
@NullMarked
package com.winemall.starter.database.migrations;

import org.jspecify.annotations.NullMarked;
