/// Types and checks for request bodies and query parameters.
@NullMarked
package com.winemall.starter.web.input;

import org.jspecify.annotations.NullMarked;
