/// Describes the HTTP API of a service, from its controllers and records.
@NullMarked
package com.winemall.starter.openapi;

import org.jspecify.annotations.NullMarked;
