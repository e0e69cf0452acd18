/// Reads Javadoc for the tests that generate the OpenAPI and AsyncAPI documents. It depends on no
/// other module, so that the tests of `libs/contracts` can use it.
@NullMarked
package com.winemall.javadoc;

import org.jspecify.annotations.NullMarked;
