/// The merchant's groups of customers.
@NullMarked
package com.winemall.user.group;

import org.jspecify.annotations.NullMarked;
