/// The sample wines and the release of a new mall.
@NullMarked
package com.winemall.local.wines;

import org.jspecify.annotations.NullMarked;
