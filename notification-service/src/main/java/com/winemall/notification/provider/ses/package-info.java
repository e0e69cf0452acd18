@NullMarked
package com.winemall.notification.provider.ses;

import org.jspecify.annotations.NullMarked;
