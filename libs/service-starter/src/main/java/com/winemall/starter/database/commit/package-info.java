/// Group commit and after-commit callbacks.
@NullMarked
package com.winemall.starter.database.commit;

import org.jspecify.annotations.NullMarked;
