/// The factory: takes production orders and delivers them.
@NullMarked
package com.winemall.simulators.factory;

import org.jspecify.annotations.NullMarked;
