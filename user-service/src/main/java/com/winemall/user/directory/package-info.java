/// What staff see of the customers, and keep about them.
@NullMarked
package com.winemall.user.directory;

import org.jspecify.annotations.NullMarked;
