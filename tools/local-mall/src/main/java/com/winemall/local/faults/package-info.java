/// A page on which an administrator breaks the local mall while customers order.
@NullMarked
package com.winemall.local.faults;

import org.jspecify.annotations.NullMarked;
