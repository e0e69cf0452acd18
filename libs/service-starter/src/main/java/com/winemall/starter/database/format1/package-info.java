/// Converts a database of format 1, which version 1.2.0 wrote, to the schema of `V1__schema.sql`.
/// The scripts are in the `db/format-1` folders of the services and libraries.
@NullMarked
package com.winemall.starter.database.format1;

import org.jspecify.annotations.NullMarked;
