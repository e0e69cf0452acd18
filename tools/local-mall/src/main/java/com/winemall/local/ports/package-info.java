/// The ports on which the processes of a mall listen.
@NullMarked
package com.winemall.local.ports;

import org.jspecify.annotations.NullMarked;
