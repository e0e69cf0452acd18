/// Group commit, and work that follows a commit.
@NullMarked
package com.winemall.starter.database.commit;

import org.jspecify.annotations.NullMarked;
