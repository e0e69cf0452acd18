/// The sample wines of a new mall.
@NullMarked
package com.winemall.local.wines;

import org.jspecify.annotations.NullMarked;
